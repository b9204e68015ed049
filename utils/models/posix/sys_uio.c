/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/uio.h> */
#include "models.h"
#include <sys/uio.h>

static size_t size_of(const struct iovec *pieces, int count) {
  size_t size = 0;
  for (int i = 0; i < count; i++)
    size += pieces[i].iov_len;
  return size;
}
ssize_t readv(int file, const struct iovec *pieces, int count) {
  const ssize_t got = __model_count(size_of(pieces, count));
  size_t left = got < 0 ? 0 : (size_t)got;
  if (left)
    __model_took();
  for (int i = 0; i < count && left; i++) {
    const size_t size = pieces[i].iov_len < left ? pieces[i].iov_len : left;
    __model_bytes(pieces[i].iov_base, size);
    left -= size;
  }
  return got;
}
ssize_t writev(int file, const struct iovec *pieces, int count) {
  for (int i = 0; i < count; i++)
    __model_reads(pieces[i].iov_base, pieces[i].iov_len);
  return __model_count(size_of(pieces, count));
}
