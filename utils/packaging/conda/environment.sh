# SPDX-License-Identifier: Apache-2.0
# Shell functions for the conda environments that utils/install-deps creates, one for each version of LLVM.

# Prints the directory of the environment for version $1, whether or not it exists.
environment_path() {
  realpath -ms "${TRANSVER_CACHE:-${XDG_DATA_HOME:-$HOME/.local/share}/transver}/llvm-$1"
}

# Sets $environment to the environment for version $1 and puts its programs on PATH. If there is none, or its
# installation did not finish, $environment is empty.
use_environment() {
  environment=$(environment_path "$1")
  if [[ -f $environment/transver-packages ]]; then
    export PATH=$environment/bin:$PATH
  else
    environment=
  fi
}
