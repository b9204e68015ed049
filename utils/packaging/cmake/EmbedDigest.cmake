# SPDX-License-Identifier: Apache-2.0
# Writes the C file OUTPUT, which defines a string with the hash of the file PLUGIN.

file(SHA1 "${PLUGIN}" digest)
file(WRITE "${OUTPUT}" "const char transver_plugin_digest[] = \"${digest}\";\n")
