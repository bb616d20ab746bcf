/** systemd's names for exit codes and signals (systemd.exec(5), "Process exit codes"). */

function numbered(first: number, names: string): (readonly [number, string])[] {
  return names.split(/\s+/).map((name, index) => [first + index, name]);
}

const EXIT_CODES = new Map([
  ...numbered(0, 'SUCCESS FAILURE INVALIDARGUMENT NOTIMPLEMENTED NOPERMISSION NOTINSTALLED NOTCONFIGURED'),
  ...numbered(7, 'NOTRUNNING'),
  ...numbered(64, 'USAGE DATAERR NOINPUT NOUSER NOHOST UNAVAILABLE SOFTWARE OSERR OSFILE CANTCREAT IOERR'),
  ...numbered(75, 'TEMPFAIL PROTOCOL NOPERM CONFIG'),
  ...numbered(200, 'CHDIR NICE FDS EXEC MEMORY LIMITS'),
  ...numbered(255, 'EXCEPTION'),
]);

const SIGNALS = new Map(numbered(1, 'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM'));

export function exitCodeName(status: number): string | undefined {
  return EXIT_CODES.get(status);
}

export function signalName(signal: number): string {
  return SIGNALS.get(signal) ?? String(signal);
}
