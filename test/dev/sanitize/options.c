/* SPDX-License-Identifier: Apache-2.0 */
/* ASAN_OPTIONS would also reach the programs under test. Clang leaks on
 * purpose, and shares allocators with the plugin without annotating them. */
const char *__asan_default_options(void) {
  return "detect_leaks=0:allow_user_poisoning=0:verify_asan_link_order=0:"
         "detect_odr_violation=0:abort_on_error=1";
}
