// Nothing says how large an image is, so an access far beyond it is no certain bug.
// RUN: %open %fuzz --max-runs 20000 %s | grep "warning: .*'stride' may have to describe another argument"
int second_row(const unsigned char *pixels, int width, int height, int stride) {
  if (width < 1 || height < 2 || stride < 1 << 30)
    return 0;
  return pixels[stride];
}
