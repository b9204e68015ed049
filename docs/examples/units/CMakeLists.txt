cmake_minimum_required(VERSION 3.13)
project(words LANGUAGES C)
add_executable(words main.c words.c)
