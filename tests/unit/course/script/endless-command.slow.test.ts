import { expect, it } from 'vitest';
import { runAtOnce } from '#course/script/run.ts';
import { parseSetup } from '#course/script/script.ts';
import { startSimulation } from '#shell/simulation.ts';

function play(command: string) {
  const simulation = startSimulation('empty-pair');
  const startMs = simulation.nowMs;
  const failure = runAtOnce(parseSetup([`PMX1# ${command}`]), simulation);
  return [failure?.kind, Math.round((simulation.nowMs - startMs) / 60_000)];
}

it.each(['while true; do hostname; done', 'cd /; until false; do :; done', 'yes'])(
  'gives up on `%s` after two minutes',
  (command) => {
    expect(play(command)).toEqual(['timeout', 2]);
  },
);

it.each(['until [ -e /tmp/a ]; do :; done', 'while true; do [ -e /tmp/a ] && break; done'])(
  'lets `%s` poll for longer',
  (loop) => {
    expect(play(`(sleep 180; touch /tmp/a) & ${loop}`)).toEqual([undefined, 3]);
  },
);
