/** The states that have a colour and a sign of their own, in every drawing and report. */
export type Tone = 'healthy' | 'degraded' | 'failed' | 'blocked' | 'fenced' | 'unknown';
