#include "ui/desktop/png_encoder.h"

#include <png.h>

#include "base/assert.h"

namespace paxoscope::ui {

// libpng's one-call interface cannot write the text chunk by which check_output_kind() tells a screenshot
// from another image. If memory runs out, libpng aborts.
std::string encode_png(int width, int height, const std::vector<unsigned char>& rgb) {
  png_structp png = png_create_write_struct(PNG_LIBPNG_VER_STRING, nullptr, nullptr, nullptr);
  png_infop info = png_create_info_struct(png);
  PAXO_ASSERT(info != nullptr);
  std::string file;
  const auto append = [](png_structp writer, png_bytep bytes, size_t size) {
    static_cast<std::string*>(png_get_io_ptr(writer))->append(bytes, bytes + size);
  };
  png_set_write_fn(png, &file, append, [](png_structp) {});
  png_set_IHDR(png, info, static_cast<png_uint_32>(width), static_cast<png_uint_32>(height), 8,
               PNG_COLOR_TYPE_RGB, PNG_INTERLACE_NONE, PNG_COMPRESSION_TYPE_DEFAULT, PNG_FILTER_TYPE_DEFAULT);
  png_set_filter(png, PNG_FILTER_TYPE_BASE, PNG_FILTER_NONE);  // Flat colours and text need none.
  std::string key = "Software", name = "Paxoscope";
  png_text software{};
  software.compression = PNG_TEXT_COMPRESSION_NONE;
  software.key = key.data();
  software.text = name.data();
  png_set_text(png, info, &software, 1);
  png_write_info(png, info);
  const size_t row_bytes = static_cast<size_t>(width) * 3;
  for (auto row = static_cast<size_t>(height); row-- > 0;) png_write_row(png, &rgb[row * row_bytes]);
  png_write_end(png, info);
  png_destroy_write_struct(&png, &info);
  return file;
}

}  // namespace paxoscope::ui
