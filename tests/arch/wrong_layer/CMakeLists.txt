# SPDX-License-Identifier: Apache-2.0
# A project that must not configure: its third library uses one that is not below it.
cmake_minimum_required(VERSION 3.25)
project(wrong_layer NONE)
include(../../../cmake/DuetLibrary.cmake)
duet_library(below LAYER 1)
duet_library(above LAYER 2 DEPENDS below)
duet_library(wrong LAYER 2 DEPENDS above)
