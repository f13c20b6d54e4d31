# SPDX-License-Identifier: Apache-2.0
# platform/store: what a node keeps on its disk, in SQLite, in a thread of its own.
duet_library(store LAYER 4
  SOURCES record_writer.cpp rows.cpp sqlite.cpp state_directory.cpp store.cpp store_file.cpp store_image.cpp witness.cpp
          event_file.cpp
  DEPENDS base codec message model loop process LINKS SQLite3::SQLite3 Threads::Threads)
