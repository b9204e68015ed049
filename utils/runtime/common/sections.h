/* SPDX-License-Identifier: Apache-2.0 */
/* Included before a program to collect its variables in sections for fuzz/core/reset.h. */
#pragma clang section data = "transver_data" bss = "transver_bss"
