#include "ui/kit/svg/svg_canvas.h"

#include <cmath>
#include <cstdlib>

#include "base/text.h"
#include "ui/kit/svg/svg.h"

namespace paxoscope::ui {
namespace {

/// Formats a number with at most two decimals, independently of the locale.
std::string svg_number(float value) {
  const long hundredths = std::lround(value * 100);
  const long fraction = std::labs(hundredths) % 100;
  std::string whole = concat(hundredths < 0 ? "-" : "", std::labs(hundredths) / 100);
  if (fraction == 0) return whole;
  return fraction % 10 == 0 ? concat(whole, ".", fraction / 10)
                            : concat(whole, fraction < 10 ? ".0" : ".", fraction);
}

std::string svg_length(float device_pixels) {
  return svg_number(device_pixels / scale());
}

std::string svg_attribute(std::string_view name, float device_pixels) {
  return concat(" ", name, "=\"", svg_length(device_pixels), "\"");
}

float opacity_of(ImU32 colour) {
  return static_cast<float>(colour >> IM_COL32_A_SHIFT & 255) / 255;
}

std::string svg_points(const ImVec2* points, int count) {
  std::string list = " points=\"";
  for (int i = 0; i < count; ++i)
    list += concat(i > 0 ? " " : "", svg_length(points[i].x), ",", svg_length(points[i].y));
  return list + "\"";
}

std::string svg_rect(const Rect& rect, float radius) {
  const float corner = std::min({radius, rect.width() / 2, rect.height() / 2});
  return concat("rect", svg_attribute("x", rect.min.x), svg_attribute("y", rect.min.y),
                svg_attribute("width", std::max(rect.width(), 0.0f)),
                svg_attribute("height", std::max(rect.height(), 0.0f)),
                corner > 0 ? svg_attribute("rx", corner) : "");
}

std::string svg_circle(ImVec2 centre, float radius) {
  return concat("circle", svg_attribute("cx", centre.x), svg_attribute("cy", centre.y),
                svg_attribute("r", radius));
}

std::string svg_ends(ImVec2 from, ImVec2 to) {
  return concat(svg_attribute("x1", from.x), svg_attribute("y1", from.y), svg_attribute("x2", to.x),
                svg_attribute("y2", to.y));
}

}  // namespace

std::string SvgCanvas::colour_attribute(std::string_view property, ImU32 colour) const {
  return concat(" ", property, "=\"", svg_colour(colour), "\"", hook_ ? hook_(property, colour) : "");
}

std::string SvgCanvas::paint(std::string_view property, ImU32 colour) const {
  const std::string opacity = opacity_of(colour) < 1
                                  ? concat(" ", property, "-opacity=\"", svg_number(opacity_of(colour)), "\"")
                                  : "";
  return colour_attribute(property, colour) + opacity;
}

std::string SvgCanvas::outline(ImU32 colour, float thickness) const {
  return concat(" fill=\"none\"", paint("stroke", colour), svg_attribute("stroke-width", thickness));
}

std::string SvgCanvas::document(const Rect& view, ImU32 background, std::string_view title,
                                std::string_view description) const {
  const std::string title_id = "title" + id_suffix_;
  const std::string about_id = "about" + id_suffix_;
  return concat("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"", svg_length(view.min.x), " ",
                svg_length(view.min.y), " ", svg_length(view.width()), " ", svg_length(view.height()),
                "\" font-family=\"Inter, Helvetica, Arial, sans-serif\" role=\"img\" aria-labelledby=\"",
                title_id, " ", about_id, "\">\n<title id=\"", title_id, "\">", svg_escaped(title),
                "</title>\n<desc id=\"", about_id, "\">", svg_escaped(description), "</desc>\n<",
                svg_rect(view, 0), paint("fill", background), "/>\n", body_, "</svg>\n");
}

void SvgCanvas::add_element(ImU32 colour, const std::string& name_and_attributes) {
  if (opacity_of(colour) > 0) body_ += concat("<", name_and_attributes, "/>\n");
}

std::string SvgCanvas::new_id(std::string_view kind) {
  return concat(kind, id_suffix_, "-", ++id_count_);
}

void SvgCanvas::AddLine(ImVec2 from, ImVec2 to, ImU32 colour, float thickness) {
  add_element(colour, concat("line", svg_ends(from, to), paint("stroke", colour),
                             svg_attribute("stroke-width", thickness)));
}

void SvgCanvas::AddRectFilled(ImVec2 min, ImVec2 max, ImU32 colour, float radius, ImDrawFlags /*corners*/) {
  add_element(colour, svg_rect({min, max}, radius) + paint("fill", colour));
}

void SvgCanvas::AddRectOutline(const Rect& rect, ImU32 colour, float radius, float thickness) {
  add_element(colour, svg_rect(rect, radius) + outline(colour, thickness));
}

void SvgCanvas::AddCircle(ImVec2 centre, float radius, ImU32 colour, int /*segments*/, float thickness) {
  add_element(colour, svg_circle(centre, radius) + outline(colour, thickness));
}

void SvgCanvas::AddCircleFilled(ImVec2 centre, float radius, ImU32 colour, int /*segments*/) {
  add_element(colour, svg_circle(centre, radius) + paint("fill", colour));
}

void SvgCanvas::AddPolyline(const ImVec2* points, int count, ImU32 colour, ImDrawFlags flags,
                            float thickness) {
  const char* name = (flags & ImDrawFlags_Closed) != 0 ? "polygon" : "polyline";
  add_element(colour, concat(name, svg_points(points, count), outline(colour, thickness)));
}

void SvgCanvas::AddDashedPolyline(const ImVec2* points, int count, ImU32 colour, float thickness, float on,
                                  float off) {
  add_element(colour, concat("polyline", svg_points(points, count), outline(colour, thickness),
                             " stroke-dasharray=\"", svg_length(on), " ", svg_length(off), "\""));
}

void SvgCanvas::AddConvexPolyFilled(const ImVec2* points, int count, ImU32 colour) {
  add_element(colour, concat("polygon", svg_points(points, count), paint("fill", colour)));
}

void SvgCanvas::AddStarPolyFilled(ImVec2 /*centre*/, const ImVec2* points, int count, ImU32 colour) {
  AddConvexPolyFilled(points, count, colour);
}

void SvgCanvas::AddFade(ImVec2 from, float from_half, ImVec2 to, float to_half, ImU32 colour) {
  const std::string id = new_id("fade");
  const std::string stop = concat("<stop", colour_attribute("stop-color", colour), " ");
  body_ += concat("<linearGradient id=\"", id, "\" gradientUnits=\"userSpaceOnUse\"", svg_ends(from, to), ">",
                  stop, "offset=\"0\" stop-opacity=\"", svg_number(opacity_of(colour)), "\"/>", stop,
                  "offset=\"1\" stop-opacity=\"0\"/></linearGradient>\n");
  const ImVec2 unit = direction(from, to);
  const ImVec2 across{-unit.y, unit.x};
  const ImVec2 corners[] = {along(from, across, from_half), along(to, across, to_half),
                            along(to, across, -to_half), along(from, across, -from_half)};
  add_element(colour, concat("polygon", svg_points(corners, 4), " fill=\"url(#", id, ")\""));
}

void SvgCanvas::AddText(const TextRun& run) {
  if (run.face == Font::icon) return;
  float x = run.left;
  const char* anchor = "";
  if (run.anchor == Align::centre) {
    x += run.width / 2;
    anchor = " text-anchor=\"middle\"";
  } else if (run.anchor == Align::right) {
    x += run.width;
    anchor = " text-anchor=\"end\"";
  }
  const char* face = run.face == Font::mono ? " font-family=\"JetBrains Mono, Menlo, Consolas, monospace\""
                     : run.face == Font::semibold ? " font-weight=\"600\""
                                                  : "";
  body_ += concat("<text", svg_attribute("x", x), svg_attribute("y", run.baseline), " font-size=\"",
                  svg_number(run.css_size), "\"", face, anchor, paint("fill", run.colour), ">",
                  svg_escaped(run.text), "</text>\n");
}

void SvgCanvas::PushClipRect(ImVec2 min, ImVec2 max, bool /*intersect_with_current*/) {
  const std::string id = new_id("clip");
  body_ += concat("<clipPath id=\"", id, "\"><", svg_rect({min, max}, 0),
                  "/></clipPath>\n<g clip-path=\"url(#", id, ")\">\n");
}

void SvgCanvas::PopClipRect() {
  body_ += "</g>\n";
}

void SvgCanvas::BeginGroup(std::string_view name) {
  body_ += concat("<g>\n<title>", svg_escaped(name), "</title>\n");
}

void SvgCanvas::EndGroup() {
  body_ += "</g>\n";
}

}  // namespace paxoscope::ui
