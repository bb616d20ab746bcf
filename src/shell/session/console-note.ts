/** Notes about the host's state, printed in its terminal tab. A tab is the host's console, not an SSH connection. */
import type { SessionState } from '../types.ts';

const NOTES = {
  off: {
    de: 'ist ausgeschaltet. Schalten Sie den Host ein, um sich anzumelden.',
    en: 'is powered off. Power it on to log in.',
  },
  booting: {
    de: 'startet noch. Lassen Sie die Zeit laufen.',
    en: 'is still booting. Let time run.',
  },
  up: { de: 'läuft wieder.', en: 'is up again.' },
  stuck: { de: 'ist eingeschaltet, kann aber nicht booten.', en: 'is powered on but cannot boot.' },
  'shutting-down': { de: 'fährt herunter.', en: 'is shutting down.' },
  lost: { de: 'ist ausgefallen oder wurde zurückgesetzt.', en: 'lost power or was reset.' },
} as const;

export function consoleNote({ home, readerLang }: SessionState, state: keyof typeof NOTES): string {
  return `Quorate: ${home} ${NOTES[state][readerLang]}\n`;
}
