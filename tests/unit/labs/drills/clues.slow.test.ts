/** A clue is credited only for a command that was typed on its host and printed it. */
import { expect, it } from 'vitest';
import { fillShellText } from '#i18n/placeholders.ts';
import { beginIncident, incidentFor } from './play.ts';

/** Plays `script` and returns the command matched to the drill's second clue and whether the clue counts as found. */
function secondClue(id: string, script: string) {
  const incident = incidentFor(id);
  const run = beginIncident(incident);
  const output = run.play(script);
  const { typed, isFound, shows = '' } = run.debrief().clues[1] ?? {};
  return {
    typed,
    isFound,
    wasOnScreen: output.includes(shows),
    script: fillShellText(script, incident.names),
  };
}

it.each([
  ['space-2', '{a}# zfs list'],
  ['space-2', '{a}# echo {pool}/import'],
  ['red-node-1', '{b}# grep config_version /etc/corosync/corosync.conf'],
  ['red-node-1', '{a}# ssh {b}\n{a}# cat /etc/corosync/corosync.conf'],
  ['vm-start-2', '{a}# ping -c 2 {aIp}'],
])('%s: the same output from %j earns nothing', (id, script) => {
  expect(secondClue(id, script)).toMatchObject({ wasOnScreen: true, isFound: false, typed: undefined });
});

it.each([
  ['space-2', '{a}# zfs get refreservation'],
  ['red-node-1', '{a}# cd /etc/corosync; cat corosync.conf | head -100'],
  ['red-node-1', "{b}# ssh root@{aIp} 'hostname; grep version /etc/pve/corosync.conf'"],
  ['red-node-1', '{b}# ssh {a}\n{b}# cat /etc/corosync/corosync.conf'],
  ['vm-start-2', '{a}# ping -c2 {b}'],
  ['service-down-2', '{a}# qm status {vm} --verbose'],
])('%s: the other spelling %j counts', (id, script) => {
  const clue = secondClue(id, script);
  expect(clue.isFound).toBe(true);
  expect(clue.script.endsWith(`# ${clue.typed}`)).toBe(true);
});

it('accepts an abbreviated subcommand', () => {
  const run = beginIncident(incidentFor('red-node-2'));
  run.play('{c}# ip a');
  expect(run.debrief().clues[0]).toMatchObject({ typed: 'ip a', isFound: true });
});

it('does not credit a command with the output of the next one', () => {
  expect(secondClue('space-2', '{a}# zfs get used {pool}\n{a}# zfs list')).toMatchObject({
    wasOnScreen: true,
    isFound: false,
    typed: expect.stringMatching(/^zfs get used/),
  });
});

it('credits a clicked command on the host that ran it', () => {
  const incident = incidentFor('space-2');
  const click = (host: string) => {
    const run = beginIncident(incident);
    run.simulation.apply({ kind: 'shell.request', host, line: 'zfs get refreservation' });
    run.simulation.apply({ kind: 'advance', ms: 5000 });
    return run.debrief().clues[1];
  };
  expect(click(incident.names.a)).toMatchObject({ typed: 'zfs get refreservation', isFound: true });
  expect(click(incident.names.b)).toMatchObject({ typed: undefined, isFound: false });
});
