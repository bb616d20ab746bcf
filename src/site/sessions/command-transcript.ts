import type { Transcript } from '../../course/script/transcript.ts';
import { DUAL_NODE } from '../../course/start/presets.ts';
import { DEMO_CLUSTER, demoStep } from './demo-file.ts';

/** A single command as a transcript: before a step of the live demo, or on the course's dual node. */
export function commandTranscript(host: string, text: string, demo?: string): Transcript {
  return {
    start: demo === undefined ? DUAL_NODE : { cluster: DEMO_CLUSTER, setup: [{ demo: demoStep(demo).id }] },
    steps: [{ host, inputs: [{ kind: 'shell.line', session: host, text }] }],
    isOpenEnded: true,
  };
}
