# SPDX-License-Identifier: Apache-2.0
# Bash completion for transver. The command computes the candidates itself; if
# it prints none, file names are completed.
_transver() {
  local IFS=$'\n'
  COMPREPLY=($("$1" --complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _transver transver
