/* SPDX-License-Identifier: Apache-2.0 */
/* Included before a program to collect its variables in sections that persistent.h can restore. */
#pragma clang section data = "transver_data" bss = "transver_bss"
