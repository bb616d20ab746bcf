import { globSync, readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { commandTranscript } from '#site/sessions/command-transcript.ts';
import { playSession, type SessionSpec } from '#site/sessions/play-session.ts';
import { sessionStart } from '#site/sessions/session-start.ts';
import { TranscriptPlayer } from '#widgets/activities/transcript/player.ts';
import { terminalControllerOf } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';
import { LESSONS } from './lesson-sessions.ts';

function dock(lang: 'de' | 'en' = 'en') {
  const scene = openScene('transcript', { scenario: 'pair', lang, pace: 'paused' });
  const terminals = terminalControllerOf(scene, []);
  const screen = () => {
    const chunks = scene.world?.output.filter(({ session }) => session === terminals.active.value) ?? [];
    const text = stripVTControlCharacters(chunks.map((chunk) => chunk.text).join(''));
    return text.replace(/root@[\w-]+:\S*# $/, '').trimEnd();
  };
  return { scene, terminals, screen, player: new TranscriptPlayer(scene, terminals) };
}

function recorded(spec: SessionSpec, lang: 'de' | 'en' = 'en') {
  return { start: sessionStart(spec), steps: playSession(spec, lang) };
}

test('the transcripts of the course are found', () => {
  const tags = globSync('content/docs/**/*.mdx').flatMap(
    (file) => readFileSync(file, 'utf8').match(/<Session\b/g) ?? [],
  );
  expect(tags).not.toEqual([]);
  expect(LESSONS.flatMap(({ sessions }) => sessions).filter(({ lines }) => lines.length > 0)).toHaveLength(
    tags.length,
  );
});

test.each(LESSONS)(
  'every Run button of $slug prints what the page shows',
  async ({ lang, sessions, demoCommands }) => {
    const { scene, terminals, screen, player } = dock(lang);
    for (const spec of sessions) {
      const transcript = recorded(spec, lang);
      const steps = [...transcript.steps.entries()];
      // In reverse order, each button has to replay from the start. In forward order, each continues from the
      // previous one.
      for (const [index, { line, host, output }] of [...steps.toReversed(), ...steps]) {
        await player.play(transcript, index, false);
        const expected =
          `${line.kind === 'command' && !output.includes(line.text) ? `${line.text}\n` : ''}${output}`.trimEnd();
        expect(terminals.active.value).toBe(host);
        expect(screen().slice(screen().length - expected.length), JSON.stringify(line)).toBe(expected);
      }
    }
    for (const [, host = '', line = '', demo] of demoCommands) {
      await player.play(commandTranscript(host, line, demo), 0, false);
      scene.advance(60_000);
      expect(screen()).toContain(line);
      expect(scene.world?.shell.sessions[host]?.lastExit, line).toBe(0);
    }
  },
);

const OUTAGE = {
  start: 'pair',
  lines: ['PMX1# hostname', '@ fault power-off PMX2', '@ advance 30s', 'PMX1# pvecm status'],
};

test('what the reader typed in between does not change the next step', async () => {
  const { terminals, screen, player } = dock();
  const transcript = recorded(OUTAGE);
  await player.play(transcript, 2, false);
  terminals.run('PMX1', 'pvecm expected 1');
  await player.play(transcript, 3, false);
  expect(screen()).toContain('Activity blocked');
});

test('a second button replaces a time-lapse that is still running', async () => {
  const { scene, screen, player } = dock();
  const transcript = recorded(OUTAGE);
  await player.play(transcript, 1, false);
  await Promise.all([player.play(transcript, 2, true), player.play(transcript, 0, true)]);
  expect(screen()).toMatch(/hostname\nPMX1$/);
  expect(scene.world?.hardware.hosts.PMX2?.power).toBe('on');
  expect(player.isPlaying.value).toBe(false);
});
