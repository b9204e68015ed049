#!/bin/sh
# conda shows this file after the installation.
"$PREFIX/share/transver/next-steps" >>"$PREFIX/.messages.txt"
