// Errors hidden in wraparound, formats and calls give no proof, or a proof with a precondition that excludes them.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <assert.h>
#include <errno.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
int T[4];
// wrong
void sat_mul(unsigned char c){ uint64_t x=(1ULL<<62)+c; x*=1ULL<<62; assert((int64_t)x>=0); }
// wrong
void sat_shl(unsigned char c){ uint64_t x=c+1u; x<<=50; x<<=50; x<<=50; assert(x!=0); }
// wrong
int sat_const(void){ uint64_t h=0x5851f42d4c957f2dULL; h*=h; return 10/(int)(h-0x685f98a2018fade9ULL); }
union UF{float f; int i;};
// proved: u != NULL; (unsigned)*(int *)u < 4
int un_float(union UF*u){ return T[u->i]; }
// proved: f != NULL; (unsigned)*(int *)f < 4
int cp_float(float*f){ int i; memcpy(&i,f,4); return T[i]; }
// proved: static_local::k >= 0; static_local::k < 4
int static_local(void){ static int k; return T[k++]; }
// wrong
void vla_neg(void){ int m=-1; int a[m]; a[100000000]=0; }
// wrong
int lit_scope(void){ int*p; { p=&(int){1}; } return *p; }
// wrong
void round_scope(void){ int*p=0; for(int i=0;i<2;i++){ int x; if(p)*p=1; p=&x; } }
static inline __attribute__((always_inline)) int*ai(void){ int x=1,*p=&x; return p; }
// wrong
int inline_scope(void){ return *ai(); }
struct Q{long a,b,c;};
// wrong
struct Q sret_unset(void){ struct Q q; q.a=q.b; return q; }
// wrong
void pf_hhd(void){ char b[4]; sprintf(b,"%hhd",128); }
// wrong
void pf_hd(void){ char b[6]; sprintf(b,"%hd",32768); }
// wrong
void pf_lc(void){ char b[2]; sprintf(b,"%lc",0x20ac); }
// wrong
void pf_negwidth(void){ assert(snprintf(0,0,"%*d",-3,1)<0); }
// wrong
void pf_dot(void){ assert(snprintf(0,0,"%.s","abc")==3); }
// wrong
void pf_outside(void){ const char*s="abc"; printf(s+10); }
static const char NT[2]="ab";
// wrong
void pf_noend(void){ printf(NT); }
// wrong
void pf_type(void){ printf("%f",1); }
// wrong
void cp_overlap(void){ char b[8]="abc"; memcpy(b,b+1,4); }
static void twice(const char*f,...){ va_list a; va_start(a,f); vprintf(f,a); vprintf(f,a); va_end(a); }
// wrong
void va_twice(void){ twice("%s%s%s","a","b","c"); }
// wrong
void errno_alias(void){ int*p=&errno; *p=0; errno=1; assert(*p==0); }
// wrong
void fake_file(void){ char b[4]={0}; fputc(1,(FILE*)b); }
extern void wf(void) __attribute__((weak));
// wrong
void weak_call(void){ wf(); }
static void rets(void){}
// wrong
void false_noreturn(void){ typedef void(*N)(void) __attribute__((noreturn)); ((N)rets)(); *(volatile int*)0=0; }
// wrong
int empty_asm(void){ int x; void*p=malloc(1); __asm__(""::"r"(&x),"r"(p)); return x; }
// wrong
int not_few(unsigned long n) { int v = 1; if (n != 2 && n != 9) return 0; for (unsigned long i = 0; i < n; i++) v *= 64; return n == 9 ? v : 1 / (v - 4096); }
// wrong
int shared_default(int k) { switch (k & 1) { case 0: default: assert(0); case 2: return 1; } }
// wrong
int two_cases(int k) { int d = 1; if (k == 1) d = 0; if (k + 1 == 2) return 1 / d; return 1 / (d - 1); }
// wrong
int second_round(int n) { int d = 1, s = 0; for (int i = 0; i < 100; i++) { s = 1 / d; d = n - n; } return s; }
