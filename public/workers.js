// Searches, and the questions of an exam, are the work of Workers (worker.js): the page goes on meanwhile.
import {scriptAddress} from './scripts.js';

const startWorker = () => new Worker(scriptAddress('worker.js'), {type: 'module'});

/** For web/app/work.cpp: {report, stop()}. `report` is the Worker's newest one, null if the Worker has failed. */
export function startSearch(order, wake) {
  const worker = startWorker();
  const search = {stop: () => worker.terminate()};
  worker.onmessage = worker.onerror = ({data = null}) => {
    search.report = data;
    wake();
  };
  worker.postMessage({order});
  return search;
}

/** An HTML document with so many different exams, and their answers apart. */
export function writeSheets(exam, sheets) {
  return new Promise((resolve, reject) => {
    const worker = startWorker();
    worker.onmessage = ({data}) => resolve(data);
    worker.onerror = () => reject(new Error('The sheets could not be made.'));
    worker.postMessage({exam, sheets});
  });
}

/** Returns what to call when an exam begins, with its name, and with '' when it is over or given up. */
export function createAhead(app) {
  let worker = null;
  return (exam) => {
    worker?.terminate();
    worker = null;
    if (!exam) return;
    worker = startWorker();
    worker.onmessage = ({data: {at, text}}) => app.takeQuestion(at, text);
    worker.postMessage({exam});
  };
}
