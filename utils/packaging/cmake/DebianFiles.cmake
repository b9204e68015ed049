# SPDX-License-Identifier: Apache-2.0
# Run by cpack before packaging. Compresses the manual pages and adds a changelog, as Debian policy requires.

set(share ${CPACK_TEMPORARY_DIRECTORY}/usr/share)
string(TIMESTAMP now "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE ${share}/doc/transver/changelog
  "transver (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium\n\n  * Built from the sources.\n\n"
  " -- ${CPACK_PACKAGE_CONTACT}  ${now}\n")
file(GLOB manuals ${share}/man/man1/*.1)
execute_process(COMMAND gzip -9n ${manuals} ${share}/doc/transver/changelog COMMAND_ERROR_IS_FATAL ANY)
