# Prints bash's completions for some command lines. usage: complete.sh TRANSVER COMPLETION
transver=$1
source "$2"
offer() {
  COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMPREPLY=()
  _transver "$transver"
  echo "<$*>" "${COMPREPLY[@]}"
}
offer transver ch
offer transver check --sar
offer transver check --property no-o
offer transver check --property = memory-c
offer transver check --property=memory-c
offer transver check --engine explore,cb
offer transver check --malloc ""
offer transver check foo
offer transver check foo.c -- -D
offer transver unknown --x
