// Frames only when asked for: idle means none at all, and a hidden page draws nothing.

/** The events that count as a user gesture in WebKit, and that the app may act on in its next frames. */
const kGestures = ['pointerdown', 'pointerup', 'touchend', 'click', 'keydown', 'keyup'];

/**
 * `afterFrame(more)` runs after each frame and hears whether another one follows, `onIdle()` when no further one is wanted, `onFailure(error)` once if the module
 * traps; nothing is drawn after that. Any other error in `afterFrame()` goes to the console, and the frames go on.
 */
export function createFrames(app, canvas, {afterFrame, onIdle, onFailure}) {
  let pending = 0;
  let running = false;  // from start() until a failure
  const beforeFrame = [];

  function finish(more) {
    try {
      afterFrame(more);
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) throw error;
      console.error(error);
    }
  }

  function draw(now) {
    try {
      const more = app._ui_frame(now);
      finish(more);
      return more;
    } catch (error) {
      running = false;
      onFailure(error);
      return false;
    }
  }

  function tick(now) {
    pending = 0;
    for (const task of beforeFrame) task();
    if (draw(now)) {
      frames.wake();
    } else if (running) {
      onIdle();
    }
  }

  const frames = {
    /** Nothing is drawn before: until there is a run to show, a frame would be of an empty lab that nobody sees. */
    start() {
      running = true;
      frames.wake();
    },
    wake() {
      if (!pending && !document.hidden && running) pending = requestAnimationFrame(tick);
    },
    /** Draws at once: a canvas that changed its size is empty until then. */
    drawNow() {
      if (running && draw(performance.now())) frames.wake();
    },
    idle: () => pending === 0,
    beforeEach(task) {
      beforeFrame.push(task);
    },
  };

  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) return frames.wake();
    cancelAnimationFrame(pending);
    pending = 0;
  });
  // WebKit allows a file picker, a new tab, the clipboard and full screen only in a frame that was requested during a user gesture,
  // or by such a frame. A frame that is already pending is therefore requested again.
  for (const type of kGestures) {
    window.addEventListener(type, ({isTrusted}) => {
      if (!pending || !isTrusted) return;
      cancelAnimationFrame(pending);
      pending = requestAnimationFrame(tick);
    }, {capture: true, passive: true});
  }
  canvas.addEventListener('webglcontextlost', (event) => {
    event.preventDefault();
    app._ui_lost();
  });
  canvas.addEventListener('webglcontextrestored', () => {
    app._ui_restored();
    frames.wake();
  });
  return frames;
}
