/** A Moodle server behind a connection that can fail, and learner records to report to it. */
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { ScormSession } from '#site/lms/scorm.ts';
import type { ServerState } from '#site/lms/server-probe.ts';
import { moodleRuntime } from './moodle-runtime.ts';

export const STATUS = 'cmi.core.lesson_status';
export const SCORE = 'cmi.core.score.raw';
export const LESSONS = ['L1.1', 'L1.2'];
export const read = (...ids) =>
  ids.reduce((record, id) => withEntry(record, 'lessons', id, true, 1), EMPTY_PROGRESS);
export const graded = (percent, isPassed, record = EMPTY_PROGRESS) =>
  withEntry(record, 'grades', `${percent} ${isPassed}`, { finishedAt: 1, percent, isPassed }, 1);

/**
 * What happens to a commit. `refused`: the server answers with an error. `lost`: the connection drops before the
 * request arrives. `unanswered`: it drops afterwards. It then stays down until a test sets `isDown` again.
 */
export type Outcome = 'ok' | 'refused' | 'lost' | 'unanswered';

export function lms(completion = 'exam', stored = {}) {
  const server = {
    values: { ...stored } as Record<string, string>,
    history: [{ ...stored }] as Record<string, string>[],
    outcomes: [] as Outcome[],
    isDown: false,
    /** Counts the logins. The server refuses saves from a page of an earlier one. */
    login: 1,
    isPageHidden: false,
    check: async (): Promise<ServerState> => (server.isDown ? 'unreachable' : 'reachable'),
  };
  const post = (changes: Record<string, string>) => {
    const outcome = server.isDown ? 'lost' : (server.outcomes.shift() ?? 'ok');
    if (outcome === 'ok' || outcome === 'unanswered')
      server.history.push({ ...Object.assign(server.values, changes) });
    server.isDown = outcome === 'lost' || outcome === 'unanswered';
    if (server.isDown) throw new Error('NetworkError');
    return outcome === 'ok';
  };
  const isHidden = () => server.isPageHidden;
  const runtime = () => {
    const { login } = server;
    const send = (changes: Record<string, string>) =>
      (server.isDown || login === server.login) && post(changes);
    const sendBeacon = (changes: Record<string, string>) => {
      try {
        send(changes);
      } catch {
        // Nobody learns that a beacon has failed.
      }
    };
    return moodleRuntime(server.values, send, sendBeacon, isHidden);
  };
  const course = { completion, lessons: [LESSONS.map((id) => ({ id }))] };
  const launch = (api = runtime()) =>
    ScormSession.start(api, {
      course,
      now: () => 0,
      probeServer: () => server.check(),
      mayUseBeacon: isHidden,
    });
  const resultOf = async (record) => {
    if (!(await launch().report(record, 'index.html'))) throw new Error('The result was not saved.');
    return [server.values[STATUS], server.values[SCORE]];
  };
  return { server, runtime, launch, resultOf };
}
