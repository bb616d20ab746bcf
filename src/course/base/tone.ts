/** The health states that have their own colour and icon in all drawings and reports. */
export type Tone = 'healthy' | 'degraded' | 'failed' | 'blocked' | 'fenced' | 'unknown';
