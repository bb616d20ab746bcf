/** What has become true, for a live region: a sentence when it is new, not each time its numbers run on. */
import { useEffect, useRef } from 'preact/hooks';
import type { Truth } from '../picture/model/truths.ts';

/** More than this nobody listens to. */
const MOST = 4;

/** The sentences that are new since the last time there were any; `undefined` while nothing is. */
export function newsOf(before: readonly Truth[], now: readonly Truth[]): string | undefined {
  const known = new Set(before.map(({ key }) => key));
  const fresh = now.filter(({ key }) => !known.has(key)).slice(0, MOST);
  return fresh.length === 0 ? undefined : fresh.map(({ text }) => text).join(' ');
}

/** What is not well in a run that has just begun: a link may bring one in which much is broken. */
export const troublesOf = (truths: readonly Truth[]) =>
  newsOf(
    [],
    truths.filter(({ mood }) => mood !== 'healthy'),
  );

/** Calls `tell` with each piece of news; of a later run in which all is well, with `begun`. */
export function useNews(
  truths: readonly Truth[],
  run: number,
  tell: (news: string) => void,
  begun: string,
): void {
  const before = useRef({ truths, run });
  useEffect(() => {
    const { truths: known, run: last } = before.current;
    before.current = { truths, run };
    const news =
      run === last ? newsOf(known, truths) : (troublesOf(truths) ?? (last === 0 ? undefined : begun));
    if (news !== undefined) tell(news);
  }, [truths]);
}
