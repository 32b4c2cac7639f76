#include "web/app/renderer.h"

#include <GLES3/gl3.h>

#include <cstddef>

#include "ui/kit/fonts.h"

namespace paxoscope::web {
namespace {

// The view's size is a constant attribute, so no uniform has to be looked up.
enum Attribute : uint8_t { kPosition, kUv, kColour, kViewSize };

constexpr char kVertexShader[] = R"(#version 300 es
layout(location = 0) in vec2 position;
layout(location = 1) in vec2 vertex_uv;
layout(location = 2) in vec4 vertex_colour;
layout(location = 3) in vec2 view_size;
out vec2 uv;
out vec4 colour;
void main() {
  uv = vertex_uv;
  colour = vertex_colour;
  gl_Position = vec4(position / view_size * vec2(2, -2) + vec2(-1, 1), 0, 1);
})";
constexpr char kFragmentShader[] = R"(#version 300 es
precision highp float;
uniform sampler2D atlas;
in vec2 uv;
in vec4 colour;
out vec4 pixel;
void main() { pixel = colour * texture(atlas, uv); })";

void attach_shader(GLuint program, GLenum type, const char* source) {
  const GLuint shader = glCreateShader(type);
  glShaderSource(shader, 1, &source, nullptr);
  glCompileShader(shader);
  glAttachShader(program, shader);
}

const void* buffer_offset(size_t bytes) {
  return reinterpret_cast<const void*>(bytes);  // NOLINT(performance-no-int-to-ptr): GL takes offsets so.
}

void describe_attribute(Attribute attribute, GLint count, GLenum type, size_t offset) {
  glEnableVertexAttribArray(attribute);
  glVertexAttribPointer(attribute, count, type, type != GL_FLOAT, sizeof(ImDrawVert), buffer_offset(offset));
}

}  // namespace

bool start_renderer() {
  const GLuint program = glCreateProgram();
  attach_shader(program, GL_VERTEX_SHADER, kVertexShader);
  attach_shader(program, GL_FRAGMENT_SHADER, kFragmentShader);
  glLinkProgram(program);
  GLint is_linked = GL_FALSE;
  glGetProgramiv(program, GL_LINK_STATUS, &is_linked);
  if (is_linked == GL_FALSE) return false;
  glUseProgram(program);

  GLuint buffers[2] = {}, texture = 0;
  glGenBuffers(2, buffers);
  glBindBuffer(GL_ARRAY_BUFFER, buffers[0]);
  glBindBuffer(GL_ELEMENT_ARRAY_BUFFER, buffers[1]);
  describe_attribute(kPosition, 2, GL_FLOAT, offsetof(ImDrawVert, pos));
  describe_attribute(kUv, 2, GL_FLOAT, offsetof(ImDrawVert, uv));
  describe_attribute(kColour, 4, GL_UNSIGNED_BYTE, offsetof(ImDrawVert, col));

  glGenTextures(1, &texture);
  glBindTexture(GL_TEXTURE_2D, texture);
  glTexParameteri(GL_TEXTURE_2D, GL_TEXTURE_MIN_FILTER, GL_LINEAR);
  glEnable(GL_BLEND);
  glBlendFuncSeparate(GL_SRC_ALPHA, GL_ONE_MINUS_SRC_ALPHA, GL_ONE, GL_ONE_MINUS_SRC_ALPHA);
  glEnable(GL_SCISSOR_TEST);
  return true;
}

void upload_font_atlas() {
  const ImFontAtlas& atlas = *ImGui::GetIO().Fonts;
  glTexImage2D(GL_TEXTURE_2D, 0, GL_RGBA, atlas.TexWidth, atlas.TexHeight, 0, GL_RGBA, GL_UNSIGNED_BYTE,
               ui::atlas_pixels());
}

void draw_frame(ImU32 background) {
  const ImDrawData& frame = *ImGui::GetDrawData();
  const ImVec2 size = frame.DisplaySize;
  const auto clip_to = [&](const ImVec4& box) {
    glScissor(static_cast<GLint>(box.x), static_cast<GLint>(size.y - box.w),
              static_cast<GLsizei>(box.z - box.x), static_cast<GLsizei>(box.w - box.y));
  };
  glViewport(0, 0, static_cast<GLsizei>(size.x), static_cast<GLsizei>(size.y));
  glVertexAttrib2f(kViewSize, size.x, size.y);
  clip_to({0, 0, size.x, size.y});
  const ImVec4 colour = ImGui::ColorConvertU32ToFloat4(background);
  glClearColor(colour.x, colour.y, colour.z, 1);
  glClear(GL_COLOR_BUFFER_BIT);

  static_assert(sizeof(ImDrawIdx) == sizeof(GLuint));
  for (const ImDrawList* list : frame.CmdLists) {
    if (list->IdxBuffer.empty()) continue;  // For a size of 0, Emscripten 3.1.6 uploads the rest of the heap.
    glBufferData(GL_ARRAY_BUFFER, list->VtxBuffer.size_in_bytes(), list->VtxBuffer.Data, GL_STREAM_DRAW);
    glBufferData(GL_ELEMENT_ARRAY_BUFFER, list->IdxBuffer.size_in_bytes(), list->IdxBuffer.Data,
                 GL_STREAM_DRAW);
    for (const ImDrawCmd& command : list->CmdBuffer) {
      const ImVec4& box = command.ClipRect;
      if (box.z <= box.x || box.w <= box.y) continue;
      clip_to(box);
      glDrawElements(GL_TRIANGLES, static_cast<GLsizei>(command.ElemCount), GL_UNSIGNED_INT,
                     buffer_offset(command.IdxOffset * sizeof(ImDrawIdx)));
    }
  }
}

}  // namespace paxoscope::web
