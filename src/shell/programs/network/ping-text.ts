/** Formats the reply lines and statistics of `ping`. */

export interface PingReply {
  readonly sequence: number;
  readonly tripMs: number;
}

export interface PingStatistics {
  readonly target: string;
  readonly sent: number;
  /** Requests that the local kernel reported as undeliverable. */
  readonly errors: number;
  /** Maximum number of outstanding requests. Printed only if greater than one. */
  readonly pipe: number;
  /** Time from the first request to the last. */
  readonly elapsedMs: number;
  readonly trips: RoundTrips;
}

/** Running totals of the round-trip times. `leastMs` and `mostMs` are the minimum and maximum. */
export interface RoundTrips {
  count: number;
  totalMs: number;
  /** Sum of the squares, ms². */
  squares: number;
  leastMs: number;
  mostMs: number;
}

/** The totals before the first reply. */
export function emptyRoundTrips(): RoundTrips {
  return { count: 0, totalMs: 0, squares: 0, leastMs: 0, mostMs: 0 };
}

/** Adds one round-trip time to the totals. */
export function addTrip(trips: RoundTrips, ms: number): void {
  trips.leastMs = trips.count === 0 ? ms : Math.min(trips.leastMs, ms);
  trips.mostMs = Math.max(trips.mostMs, ms);
  trips.count++;
  trips.totalMs += ms;
  trips.squares += ms * ms;
}

/** Formats a round-trip time with ping's precision: `0.312`, `4.21`, `40.2`. */
function tripText(ms: number): string {
  if (ms >= 100) return ms.toFixed(0);
  if (ms >= 10) return ms.toFixed(1);
  return ms >= 1 ? ms.toFixed(2) : ms.toFixed(3);
}

/** Formats a reply: `64 bytes from PMX2 (10.10.10.12): icmp_seq=1 ttl=64 time=0.312 ms`. */
export function receivedLine(
  reply: PingReply,
  address: string,
  name: string | undefined,
  sizeBytes: number,
): string {
  const from = name === undefined ? address : `${name} (${address})`;
  const time = sizeBytes >= 16 ? ` time=${tripText(reply.tripMs)} ms` : '';
  return `${sizeBytes + 8} bytes from ${from}: icmp_seq=${reply.sequence} ttl=64${time}\n`;
}

/** Per cent of lost packets, as ping rounds it: `33.3333`, `100`. */
function lossText(sent: number, received: number): string {
  const percent = sent === 0 ? 0 : ((sent - received) * 100) / sent;
  return String(Number(percent.toPrecision(6)));
}

/** The closing statistics, which follow an empty line or `^C`. The rtt line appears only if there were replies. */
export function formatPingStatistics(run: PingStatistics): string {
  const { sent, errors, trips, pipe } = run;
  const pipeText = pipe > 1 ? `pipe ${pipe}` : '';
  const errorText = errors > 0 ? `, +${errors} errors` : '';
  const counts = `${sent} packets transmitted, ${trips.count} received${errorText}, ${lossText(sent, trips.count)}% packet loss, time ${Math.round(run.elapsedMs)}ms`;
  const head = `--- ${run.target} ping statistics ---\n${counts}\n`;
  if (trips.count === 0) return `${head}${pipeText}\n`;
  const mean = trips.totalMs / trips.count;
  const deviation = Math.sqrt(Math.max(0, trips.squares / trips.count - mean * mean));
  const row = [trips.leastMs, mean, trips.mostMs, deviation].map((ms) => ms.toFixed(3)).join('/');
  return `${head}rtt min/avg/max/mdev = ${row} ms${pipeText === '' ? '' : `, ${pipeText}`}\n`;
}
