/* Sockets, addresses and waiting for events. All sockets are local, and all hosts are numbers. */

#define ADDRESS_SIZE sizeof(struct sockaddr_un)
/* A call that writes to a buffer and stores a size. The buffer is too small in some rounds. */
#define SIZED(name, ...) CASE(name) { socklen_t size = round_number % 2 ? 3 : 99; out_status(F(name)(__VA_ARGS__)), out(size); }

OPENS(socket, AF_UNIX, SOCK_STREAM, 0) BOTH(bind, new_socket(), new_address(), ADDRESS_SIZE) BOTH(listen, listener(new_address()), 9) BOTH(shutdown, connection(), SHUT_WR)
CASE(connect) { const struct sockaddr *address = new_address(); listener(address), out_status(F(connect)(new_socket(), address, ADDRESS_SIZE)); }
CASE(socketpair) { int ends[2] = {-1, -1}; out_status(F(socketpair)(OR_BAD(AF_UNIX, -1), SOCK_STREAM, 0, ends)), out_bytes(ends, sizeof ends), out(ends[0]), out(ends[1]); }
SIZED(accept, busy_listener(), TO, &size) SIZED(accept4, busy_listener(), 0, 0, SOCK_CLOEXEC) SIZED(getsockname, busy_listener(), TO, &size) SIZED(getpeername, connection(), TO, &size)
SIZED(getsockopt, connection(), SOL_SOCKET, round_number < 2 ? SO_TYPE : SO_PEERCRED, TO, &size) BOTH(setsockopt, new_socket(), SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int))
BOTH(recv, connection(), TO, 5, round_number == 2 ? MSG_TRUNC : 0) BOTH(__recv_chk, connection(), TO, 9, 9, MSG_PEEK) SIZED(recvfrom, connection(), TO, 9, 0, TO, &size)
BOTH(send, connection(), "ab", 2, 0) BOTH(sendto, connection(), "ab", 2, 0, 0, 0) BOTH(sendmsg, connection(), &(struct msghdr){.msg_iov = &(struct iovec){"ab", 2}, .msg_iovlen = 1}, 0)
CASE(recvmsg) {
  char *to = TO;
  struct msghdr m = {round_number % 2 ? TO : 0, 99, (struct iovec[]){{to, 2}, {to + 5, 3}}, 2, TO, environment == oversized ? 18 : 64, 0};
  if (out_status(F(recvmsg)(connection(), &m, 0)) >= 0)
    out(m.msg_namelen), out((long)m.msg_controllen), out(m.msg_flags);
}
CASE(__cmsg_nxthdr) {
  char *to = block();
  const size_t first = (size_t)within(16, 40), second = (size_t)within(0, 40);
  memcpy(to, &first, sizeof first), memcpy(to + ((first + 7) & ~7ul), &second, sizeof second);
  struct msghdr m = {.msg_control = to, .msg_controllen = (size_t)within(0, 90)};
  out_place(F(__cmsg_nxthdr)(&m, (struct cmsghdr *)to), to);
}

/* Addresses */
TELLS(ntohs, (uint16_t)number())
CASE(address_texts) {
  struct in_addr a = {0};
  const char *s = round_number ? text(12, "0123.. 9x") : "1.2.3.4";
  out_success(F(inet_aton)(s, &a)), out(a.s_addr), out(F(inet_addr)(s)), out(F(inet_pton)(AF_INET, s, &a)), out(a.s_addr);
}
BOTH(inet_pton, OR_BAD(AF_INET6, -1), round_number ? text(6, "1f::") : "::1", TO) GIVES_TEXT(inet_ntoa, (struct in_addr){(in_addr_t)draw()})
CASE(inet_ntop) { char *to = TO; out_success(F(inet_ntop)(round_number % 2 ? AF_INET : AF_INET6, letters, to, OR_BAD(99, 5)) == to); }
#ifndef HAS_HOST
#define HAS_HOST
/* Returns an address in digits. Leading zeros make it long. */
static const char *numeric_host(void) { return (char *)REALLY(char *text; asprintf(&text, "127.0.0.%0*d", (int)strlen(long_name(999)), 1); text); }
#endif
CASE(getaddrinfo) {
  const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV | (round_number % 2 ? AI_CANONNAME : 0), .ai_socktype = round_number == 2 ? 0 : SOCK_STREAM, .ai_protocol = round_number == 2 ? IPPROTO_DCCP : 0};
  struct addrinfo *a = 0;
  const int error = F(getaddrinfo)(OR_BAD(numeric_host(), "no number"), "80", &hints, &a);
  out(error);
  if (!out_success(!error))
    return;
  out(a->ai_flags), out(a->ai_family), out(a->ai_socktype), out(a->ai_protocol), out(a->ai_addrlen), out(a->ai_next != 0), out_bytes(a->ai_addr, a->ai_addrlen), out_text(a->ai_canonname);
  F(freeaddrinfo)(a);
}
CASE(getnameinfo) {
  const struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = 80, .sin_addr = {0x0100007f}};
  out_status(F(getnameinfo)((const void *)&a, sizeof a, TO, round_number ? 50 : 3, TO, OR_BAD(50, 3), NI_NUMERICHOST | NI_NUMERICSERV));
}
CASE(gethostbyname) {
  const struct hostent *h = F(gethostbyname)(OR_BAD(numeric_host(), "999.0.0.1"));
  if (out_success(h))
    out_text(h->h_name), out(h->h_addrtype), out(h->h_length), out_bytes(h->h_addr_list[0], 4), out(h->h_addr_list[1] != 0);
  else
    out(*F(__h_errno_location)()), out(!IS_MODEL || model_of("h_errno") == F(__h_errno_location)());
}
/* These two are model limits. The address is one that glibc rejects at once. */
CASE(gethostbyaddr) { out(F(gethostbyaddr)(&in6addr_any, sizeof in6addr_any, AF_INET6) != 0); } CASE(gethostent) { out(F(gethostent)() != 0); }

/* Events */
#ifndef HAS_EVENTS
#define HAS_EVENTS
/* Returns a set that also has a descriptor above all that a call examines. */
static fd_set *set_with(int file) {
  fd_set *set = (fd_set *)block();
  FD_SET(file < 0 ? not_open : file, set), FD_SET(999, set);
  return set;
}
/* Returns an entry with results that are left over. */
static struct pollfd *entry_for(int file) { return memcpy(block(), &(struct pollfd){file, POLLIN, POLLPRI}, sizeof(struct pollfd)); }
#endif
#define WAITS_FOR (interrupts() ? 3600000 : 0)
BOTH(select, not_open + 1, set_with(source()), 0, 0, (struct timeval *)memcpy(block(), &(struct timeval){WAITS_FOR, 0}, sizeof(struct timeval)))
BOTH(pselect, not_open + 1, 0, round_number % 2 ? set_with(sink()) : 0, round_number % 2 ? 0 : set_with(open_file()), nap(), 0) TELLS(__fdelt_chk, within(0, 1023))
#define POLLS(name, ...) CASE(name) { struct pollfd *entry = entry_for(source()); out_status(F(name)(entry, 1, __VA_ARGS__)), out(entry->revents); }
POLLS(poll, WAITS_FOR) POLLS(__poll_chk, WAITS_FOR, sizeof *entry) POLLS(ppoll, nap(), 0)
OPENS(epoll_create, 1) OPENS(epoll_create1, EPOLL_CLOEXEC) OPENS(eventfd, 0, 0)
#define EVENTS(name, ...)                                                      \
  CASE(name) {                                                                 \
    const int set = (int)REALLY(epoll_create1(0));                             \
    struct epoll_event event = {EPOLLIN, {.u64 = draw()}}, got[2] = {0};       \
    out(F(epoll_ctl)(set, EPOLL_CTL_ADD, connection(), &event));               \
    out_status(F(name)(set, got, 2, WAITS_FOR, ##__VA_ARGS__)), out(got->events), out((long)got->data.u64); \
  }
EVENTS(epoll_wait) EVENTS(epoll_pwait, 0)

#undef ADDRESS_SIZE
#undef SIZED
#undef WAITS_FOR
#undef POLLS
#undef EVENTS
