#include "ui/desktop/portal_dialog.h"

#ifdef PAXOSCOPE_HAS_PORTAL
#include <libportal/portal.h>
#endif

#include <utility>

#include "base/plain_line.h"
#include "base/text.h"

namespace paxoscope::ui {

#ifdef PAXOSCOPE_HAS_PORTAL
namespace {

/// libportal aborts or never answers without a session bus, so this asks first.
bool has_file_portal() {
  constexpr int kTimeoutMs = 5000;
  g_autoptr(GDBusConnection) bus = g_bus_get_sync(G_BUS_TYPE_SESSION, nullptr, nullptr);
  if (bus == nullptr) return false;
  g_autoptr(GVariant) version =
      g_dbus_connection_call_sync(bus, "org.freedesktop.portal.Desktop", "/org/freedesktop/portal/desktop",
                                  "org.freedesktop.DBus.Properties", "Get",
                                  g_variant_new("(ss)", "org.freedesktop.portal.FileChooser", "version"),
                                  nullptr, G_DBUS_CALL_FLAGS_NONE, kTimeoutMs, nullptr, nullptr);
  return version != nullptr;
}

void keep_portal_result(GObject* /*portal*/, GAsyncResult* result, gpointer kept) {
  *static_cast<GAsyncResult**>(kept) = g_object_ref(result);
}

/// A dialog that is closed with Escape ends with the portal's response "other", which libportal reports as
/// G_IO_ERROR_FAILED.
bool is_cancellation(const GError* error) {
  return g_dbus_error_is_remote_error(error) == FALSE && error->domain == G_IO_ERROR &&
         (error->code == G_IO_ERROR_CANCELLED || error->code == G_IO_ERROR_FAILED);
}

Result<FileAnswer> paths_in(GVariant* chosen) {
  g_auto(GStrv) uris = nullptr;
  if (g_variant_lookup(chosen, "uris", "^as", &uris) == FALSE)
    return fail("The desktop portal's file dialog returned no files.");
  std::vector<std::string> paths;
  for (char** uri = uris; *uri != nullptr; ++uri) {
    g_autofree char* path = g_filename_from_uri(*uri, nullptr, nullptr);
    if (path == nullptr) return fail(concat(plain_line(*uri), " is not a local file."));
    paths.emplace_back(path);
  }
  return FileAnswer(std::move(paths));
}

}  // namespace

Result<FileAnswer> ask_portal_for_files(const FileQuestion& question) {
  if (!has_file_portal()) return FileAnswer();
  g_autoptr(GMainContext) context = g_main_context_new();
  g_main_context_push_thread_default(context);
  XdpPortal* portal = xdp_portal_new();
  g_autoptr(GAsyncResult) result = nullptr;
  const bool saves = !question.saved_name.empty();
  if (saves)
    xdp_portal_save_file(portal, nullptr, "Save from Paxoscope", question.saved_name.c_str(),
                         question.directory.c_str(), nullptr, nullptr, nullptr, nullptr,
                         XDP_SAVE_FILE_FLAG_NONE, nullptr, keep_portal_result,
                         static_cast<gpointer>(&result));
  else
    xdp_portal_open_file(portal, nullptr, "Open in Paxoscope", nullptr, nullptr, nullptr,
                         XDP_OPEN_FILE_FLAG_MULTIPLE, nullptr, keep_portal_result,
                         static_cast<gpointer>(&result));
  while (result == nullptr) g_main_context_iteration(context, TRUE);
  g_autoptr(GError) error = nullptr;
  g_autoptr(GVariant) chosen =
      (saves ? xdp_portal_save_file_finish : xdp_portal_open_file_finish)(portal, result, &error);
  g_object_unref(portal);
  g_main_context_pop_thread_default(context);
  if (chosen != nullptr) return paths_in(chosen);
  if (is_cancellation(error)) return FileAnswer(std::in_place);
  g_dbus_error_strip_remote_error(error);
  return fail(concat("The desktop portal's file dialog failed (", plain_line(error->message), ")."));
}
#else
Result<FileAnswer> ask_portal_for_files(const FileQuestion& /*question*/) {
  return FileAnswer();
}
#endif

}  // namespace paxoscope::ui
