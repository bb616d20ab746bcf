import { describe, expect, it } from 'vitest';
import { NOT_LOADED_STATUS, noticeOf, type PlaybackStatus } from '#widgets/activities/demo/model.ts';
import { demoTexts } from '#widgets/activities/demo/texts.ts';

const play = (change: Partial<PlaybackStatus>): PlaybackStatus => ({ ...NOT_LOADED_STATUS, ...change });

describe('the notice', () => {
  it.each([
    [
      'a check',
      { kind: 'check', reasons: ['PMX1 has quorum', 'PMX2 is up'] },
      'PMX1 has quorum; PMX2 is up.',
    ],
    ['a question', { kind: 'question', session: 'PMX2', question: 'Really? ' }, 'Really?'],
    ['a command', { kind: 'timeout', session: 'PMX1', line: 'sleep 99' }, 'sleep 99'],
    ['a host', { kind: 'no-terminal', session: 'zeuge' }, 'zeuge'],
  ] as const)('names %s that failed, in both languages', (_, failure, part) => {
    for (const lang of ['de', 'en'] as const) {
      const notice = noticeOf(demoTexts(lang), lang, play({ state: { kind: 'failed', failure } }));
      expect(notice).toContain(part);
      expect(notice).not.toMatch(/[{}]/);
    }
  });
});

it('reads the reasons of a talk that 0.2.0 stored', () => {
  const astray = JSON.parse(
    '{"kind":"astray","reasons":[{"de":"PMX1 läuft noch.","en":"PMX1 is still running."}]}',
  );
  expect(noticeOf(demoTexts('de'), 'de', play({ astray }))).toMatch(/werden\. PMX1 läuft noch\. Stellen Sie/);
});

it('words an unmet goal as an expectation, because the picture shows its opposite', () => {
  const astray = { kind: 'astray', reasons: ['PMX1 is powered off'] } as const;
  expect(noticeOf(demoTexts('en'), 'en', play({ astray }))).toContain(
    'expects this instead: PMX1 is powered off.',
  );
});
