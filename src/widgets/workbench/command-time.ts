/** While the clock is paused, a command that the user types still gets the time it needs to finish. */
import { onLearnerInput } from './scene/inputs.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

/** Commands that run until they are interrupted. Starting the clock for them would never stop it again. */
const ENDLESS = [
  /(^|[;&|]\s*)(watch|top|while)(\s|$)/,
  /\b(journalctl|tail|zpool events)\b[^;|]*\s(-[a-zA-Z]*[fF]|--follow)/,
  /\b(ceph|dmesg)\s+-w\b/,
  /\bping\b(?![^;|]*\s-[a-z]*[cw])/,
  /\b(iostat|arcstat|zpool status)(\s+[^\s\d;|][^\s;|]*)*\s+\d+\s*$/,
];

export function isEndless(line: string): boolean {
  return ENDLESS.some((pattern) => pattern.test(line));
}

/** Runs a paused clock until the typed command ends or asks for input. Returns a function that stops watching. */
export function runClockForCommands(scene: ClusterScene): () => void {
  let running: string | undefined;
  const isBusy = (session: string) => scene.world?.shell.sessions[session]?.mode === 'busy';
  const stops = [
    onLearnerInput(scene, (input) => {
      if (input.kind !== 'shell.line' || scene.pace.peek() !== 'paused' || !isBusy(input.session)) return;
      if (isEndless(input.text)) return;
      scene.setPace('10');
      running = input.session;
    }),
    scene.version.subscribe(() => {
      if (running !== undefined && !isBusy(running)) scene.setPace('paused');
    }),
    scene.pace.subscribe((pace) => {
      if (pace === 'paused') running = undefined;
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
