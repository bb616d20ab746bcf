/** German and English sentences for each step of a fault story and each kind of wait. */

import { plural } from '#i18n/plural.ts';
import type { StepDetailsOf, StepKind, WaitReason } from './step.ts';

/** The parameters of a sentence. */
export interface SentenceParams<K extends StepKind> {
  readonly what: StepDetailsOf<K>;
  /** The affected hosts or devices, as a formatted list. */
  readonly names: string;
  /** Picks the form that agrees with `count`, by default the number of `names`. */
  readonly form: (one: string, other: string, count?: number) => string;
  /** The same as `names` for guests: `VM 100 and CT 101`. */
  readonly guests: string;
  /** The host on which the step happened, or that performed it. */
  readonly host: string;
  /** Formats other names as a list in the same language. */
  readonly list: (names: readonly string[]) => string;
  /** Names a Corosync link as the cluster picture labels its cable: `“Corosync 2” (link 1)`. */
  readonly link: (linkNumber: number) => string;
}

type Sentences = {
  readonly [K in StepKind]: {
    readonly de: (params: SentenceParams<K>) => string;
    readonly en: (params: SentenceParams<K>) => string;
  };
};

export const votesDe = (count: number) => plural('de', count, { one: '1 Stimme', other: `${count} Stimmen` });
export const votesEn = (count: number) => plural('en', count, { one: '1 vote', other: `${count} votes` });
const neededDe = (count: number) => `nötig ${plural('de', count, { one: 'ist', other: 'sind' })} ${count}`;
const neededEn = (count: number) => `${count} ${plural('en', count, { one: 'is', other: 'are' })} needed`;

/** Formats bytes as whole MiB, at least one, with a no-break space before the unit. */
const mibText = (bytes: number) => `${Math.max(1, Math.round(bytes / 2 ** 20))}\u00a0MiB`;

const DEVICE_STATE = {
  online: { de: 'ist wieder in Betrieb (ONLINE)', en: 'is back in use (ONLINE)' },
  degraded: { de: 'meldet zu viele Fehler (DEGRADED)', en: 'reports too many errors (DEGRADED)' },
  faulted: {
    de: 'ist wegen Fehlern außer Betrieb (FAULTED). Der Pool arbeitet ohne dieses Gerät weiter',
    en: 'was disabled because of errors (FAULTED). The pool keeps running without this device',
  },
  offline: { de: 'wurde offline genommen (OFFLINE)', en: 'was taken offline (OFFLINE)' },
  removed: {
    de: 'fehlt (REMOVED). Der Pool arbeitet ohne dieses Gerät weiter',
    en: 'is missing (REMOVED). The pool keeps running without this device',
  },
  unavail: { de: 'lässt sich nicht öffnen (UNAVAIL)', en: 'cannot be opened (UNAVAIL)' },
} as const;

export const sentences: Sentences = {
  'power-cut': {
    de: ({ names, form }) => `${names} ${form('ist', 'sind')} ohne Strom.`,
    en: ({ names, form }) => `${names} ${form('has', 'have')} lost power.`,
  },
  reset: {
    de: ({ names, form }) => `${names} ${form('wird', 'werden')} zurückgesetzt und neu gestartet.`,
    en: ({ names, form }) => `${names} ${form('is', 'are')} reset and rebooted.`,
  },
  'watchdog-reset': {
    de: ({ names }) => `Der Watchdog startet ${names} neu. Alle Gäste dort werden hart beendet.`,
    en: ({ names }) => `The watchdog resets ${names}. All guests there are stopped.`,
  },
  'shut-down': {
    de: ({ names, form }) => `${names} ${form('ist', 'sind')} heruntergefahren.`,
    en: ({ names, form }) => `${names} ${form('has', 'have')} shut down.`,
  },
  'powered-on': {
    de: ({ names, form }) => `${names} ${form('wird', 'werden')} eingeschaltet.`,
    en: ({ names, form }) => `${names} ${form('is', 'are')} switched on.`,
  },
  booted: {
    de: ({ names, form }) => `${names} ${form('ist', 'sind')} wieder hochgefahren.`,
    en: ({ names, form }) => `${names} ${form('has', 'have')} booted.`,
  },
  'cable-out': {
    de: ({ names, what }) => `${names}: ${what.nic} hat keine Verbindung mehr.`,
    en: ({ names, what }) => `${names}: ${what.nic} has lost its connection.`,
  },
  'cable-in': {
    de: ({ names, what }) => `${names}: ${what.nic} hat wieder Verbindung.`,
    en: ({ names, what }) => `${names}: ${what.nic} is connected again.`,
  },
  'switch-off': {
    de: ({ names }) => `Der Switch des Netzes ${names} ist aus.`,
    en: ({ names }) => `The switch of the ${names} network is off.`,
  },
  'switch-on': {
    de: ({ names }) => `Der Switch des Netzes ${names} läuft wieder.`,
    en: ({ names }) => `The switch of the ${names} network is back on.`,
  },
  'feed-off': {
    de: () => 'Die USV fällt aus.',
    en: () => 'The UPS fails.',
  },
  'feed-on': {
    de: () => 'Die USV liefert wieder Strom.',
    en: () => 'The UPS supplies power again.',
  },
  'path-cut': {
    de: ({ names, what }) => `Im Netz ${names} kommen keine Pakete von ${what.from} mehr bei ${what.to} an.`,
    en: ({ names, what }) => `On the ${names} network, packets from ${what.from} no longer reach ${what.to}.`,
  },
  'path-back': {
    de: ({ names, what }) => `Im Netz ${names} erreicht ${what.from} wieder ${what.to}.`,
    en: ({ names, what }) => `On the ${names} network, ${what.from} reaches ${what.to} again.`,
  },
  partition: {
    de: ({ what, list }) => `Das Netz ist geteilt: ${what.groups.map(list).join(' | ')}.`,
    en: ({ what, list }) => `The network is split: ${what.groups.map(list).join(' | ')}.`,
  },
  'paths-healed': {
    de: () => 'Das Netz ist nicht mehr geteilt.',
    en: () => 'The network is no longer split.',
  },
  'disk-out': {
    de: ({ names, form, host }) =>
      `Aus ${host} ${form('wurde die Disk', 'wurden die Disks')} ${names} entfernt.`,
    en: ({ names, form, host }) =>
      `The ${form('disk', 'disks')} ${names} ${form('has', 'have')} been removed from ${host}.`,
  },
  'disk-in': {
    de: ({ names, form, host }) =>
      `Die ${form('Disk', 'Disks')} ${names} ${form('steckt', 'stecken')} wieder in ${host}.`,
    en: ({ names, form, host }) =>
      `The ${form('disk', 'disks')} ${names} ${form('is', 'are')} back in ${host}.`,
  },
  'disk-errors': {
    de: ({ names, form, host }) =>
      `Die ${form('Disk', 'Disks')} ${names} in ${host} ${form('meldet', 'melden')} I/O-Fehler.`,
    en: ({ names, form, host }) =>
      `The ${form('disk', 'disks')} ${names} in ${host} ${form('reports', 'report')} I/O errors.`,
  },
  'disk-well': {
    de: ({ names, form, host }) =>
      `Die ${form('Disk', 'Disks')} ${names} in ${host} ${form('arbeitet', 'arbeiten')} wieder fehlerfrei.`,
    en: ({ names, form, host }) =>
      `The ${form('disk', 'disks')} ${names} in ${host} ${form('works', 'work')} without errors again.`,
  },
  'unit-died': {
    de: ({ names, what }) => `Auf ${names} stürzt der Dienst ${what.unit} ab.`,
    en: ({ names, what }) => `On ${names}, the service ${what.unit} crashes.`,
  },
  'unit-stopped': {
    de: ({ names, what }) => `Auf ${names} wird der Dienst ${what.unit} beendet.`,
    en: ({ names, what }) => `On ${names}, the service ${what.unit} is stopped.`,
  },
  'unit-back': {
    de: ({ names, what }) => `Auf ${names} läuft jetzt der Dienst ${what.unit}.`,
    en: ({ names, what }) => `On ${names}, the service ${what.unit} is now running.`,
  },
  typed: {
    de: ({ host, what }) => `Befehl auf ${host}: ${what.line}`,
    en: ({ host, what }) => `Command on ${host}: ${what.line}`,
  },
  'token-lost': {
    de: () => 'Das Corosync-Token bleibt aus: Mindestens ein Node antwortet nicht.',
    en: () => 'The Corosync token is lost: at least one node is not responding.',
  },
  'link-down': {
    de: ({ what, link }) => `Corosync verliert ${link(what.linkNumber)} und nutzt ${link(what.bestLink)}.`,
    en: ({ what, link }) => `Corosync loses ${link(what.linkNumber)} and uses ${link(what.bestLink)}.`,
  },
  'left-out': {
    de: ({ names, form, what, list }) =>
      `${names} ${form('verliert', 'verlieren')} die Verbindung zu ${list(what.gone)}.`,
    en: ({ names, form, what, list }) => `${names} ${form('loses', 'lose')} contact with ${list(what.gone)}.`,
  },
  left: {
    de: ({ form, what, list }) =>
      `${list(what.gone)} ${form('hat', 'haben', what.gone.length)} sich vom Cluster abgemeldet.`,
    en: ({ form, what, list }) =>
      `${list(what.gone)} ${form('has', 'have', what.gone.length)} left the cluster cleanly.`,
  },
  joined: {
    de: ({ names }) => `${names} sind wieder verbunden.`,
    en: ({ names }) => `${names} are connected again.`,
  },
  'quorum-kept': {
    de: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('behält', 'behalten')} das Quorum: ${votesDe(votes)}, ${neededDe(quorum)}.`,
    en: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('keeps', 'keep')} quorum: ${votesEn(votes)}, ${neededEn(quorum)}.`,
  },
  'quorum-lost': {
    de: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('verliert', 'verlieren')} das Quorum: ${votesDe(votes)}, ${neededDe(quorum)}. Dort lässt sich /etc/pve nur noch lesen.`,
    en: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('loses', 'lose')} quorum: ${votesEn(votes)}, ${neededEn(quorum)}. /etc/pve is read-only there.`,
  },
  'quorum-gained': {
    de: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('hat', 'haben')} wieder Quorum: ${votesDe(votes)}, ${neededDe(quorum)}.`,
    en: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('has', 'have')} quorum again: ${votesEn(votes)}, ${neededEn(quorum)}.`,
  },
  'votes-expected': {
    de: ({ form, what: { expected, quorum } }) =>
      `Der Cluster rechnet jetzt mit ${votesDe(expected)}; für das Quorum ${form('genügt', 'braucht er', quorum)} ${quorum}.`,
    en: ({ what: { expected, quorum } }) =>
      `The cluster now expects ${votesEn(expected)}; quorum requires ${quorum}.`,
  },
  'device-vote-lost': {
    de: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('verliert', 'verlieren')} die Stimme des QDevice: Es ${form('bleibt', 'bleiben', votes)} ${votesDe(votes)}, ${neededDe(quorum)}.`,
    en: ({ names, form, what: { votes, quorum } }) =>
      `${names} ${form('loses', 'lose')} the QDevice vote: ${votesEn(votes)} left, ${neededEn(quorum)}.`,
  },
  'device-vote-back': {
    de: ({ names, form, what }) =>
      `${names} ${form('bekommt', 'bekommen')} die Stimme des QDevice, zusammen ${votesDe(what.votes)}.`,
    en: ({ names, form, what }) =>
      `${names} ${form('gets', 'get')} the QDevice vote, ${votesEn(what.votes)} in total.`,
  },
  'corosync-missed': {
    de: ({ names }) => `Auf ${names} läuft Corosync nicht: Dort lässt sich /etc/pve nur noch lesen.`,
    en: ({ names }) => `On ${names}, Corosync is not running: /etc/pve is read-only there.`,
  },
  'new-manager': {
    de: ({ names }) => `${names} wird CRM-Master.`,
    en: ({ names }) => `${names} becomes the CRM master.`,
  },
  'node-unknown': {
    de: ({ names, host }) => `Der CRM-Master (${host}) bemerkt, dass ${names} fehlt: Zustand „unknown“.`,
    en: ({ names, host }) => `The CRM master (${host}) notices that ${names} is missing: state "unknown".`,
  },
  fence: {
    de: ({ names }) => `Das Fencing von ${names} beginnt: Zustand „fence“.`,
    en: ({ names }) => `Fencing of ${names} begins: state "fence".`,
  },
  'lock-free': {
    de: ({ names, host }) =>
      `${host} übernimmt den Lock von ${names}. Damit ist das Fencing bestätigt: Die HA-Gäste dürfen auf einem anderen Node starten.`,
    en: ({ names, host }) =>
      `${host} acquires the lock of ${names}. Fencing is confirmed: the HA guests may start on another node.`,
  },
  'lock-lost': {
    de: ({ names }) =>
      `Der LRM auf ${names} kann seinen Lock nicht erneuern und setzt den Watchdog nicht mehr zurück.`,
    en: ({ names }) => `The LRM on ${names} cannot renew its lock and stops updating the watchdog.`,
  },
  'lock-regained': {
    de: ({ names }) => `Der LRM auf ${names} erhält seinen Lock zurück.`,
    en: ({ names }) => `The LRM on ${names} regains its lock.`,
  },
  'watchdog-expired': {
    de: ({ names }) => `Der Watchdog auf ${names} läuft ab.`,
    en: ({ names }) => `The watchdog on ${names} expires.`,
  },
  'watchdog-orphaned': {
    de: ({ names, what }) =>
      `${what.client} läuft auf ${names} nicht mehr und setzt den Watchdog nicht mehr zurück.`,
    en: ({ names, what }) => `On ${names}, ${what.client} has stopped and no longer updates the watchdog.`,
  },
  'guest-lost': {
    de: ({ guests, form, host }) => `${guests} ${form('ist', 'sind')} mit ${host} ausgefallen.`,
    en: ({ guests, form, host }) => `${guests} ${form('has', 'have')} gone down with ${host}.`,
  },
  'guest-stopped': {
    de: ({ guests, form, host }) => `${guests} ${form('wurde', 'wurden')} auf ${host} hart gestoppt.`,
    en: ({ guests, form, host }) =>
      `${guests} ${form('has', 'have')} been stopped on ${host} without shutting down.`,
  },
  'guest-shut-down': {
    de: ({ guests, form, host }) => `${guests} ${form('ist', 'sind')} auf ${host} heruntergefahren.`,
    en: ({ guests, form, host }) => `${guests} ${form('has', 'have')} shut down on ${host}.`,
  },
  'guest-paused': {
    de: ({ guests, form, host }) => `${guests} ${form('ist', 'sind')} auf ${host} angehalten.`,
    en: ({ guests, form, host }) => `${guests} ${form('has', 'have')} been paused on ${host}.`,
  },
  'guest-out-of-space': {
    de: ({ guests, form, host }) =>
      `${guests} ${form('hat', 'haben')} auf ${host} keinen Platz mehr zum Schreiben.`,
    en: ({ guests, form, host }) => `${guests} ${form('has', 'have')} run out of storage space on ${host}.`,
  },
  'guest-resumed': {
    de: ({ guests, form, host }) => `${guests} ${form('läuft', 'laufen')} auf ${host} weiter.`,
    en: ({ guests, form, host }) => `${guests} ${form('resumes', 'resume')} on ${host}.`,
  },
  recovered: {
    de: ({ guests, form, what }) =>
      `${guests} ${form('wird', 'werden')} von ${what.from} nach ${what.to} verschoben (Recovery).`,
    en: ({ guests, form, what }) =>
      `${guests} ${form('is', 'are')} reassigned from ${what.from} to ${what.to} (recovery).`,
  },
  'no-place': {
    de: ({ guests }) => `Für ${guests} gibt es keinen geeigneten Node.`,
    en: ({ guests }) => `No suitable node is available for ${guests}.`,
  },
  'guest-starts': {
    de: ({ guests, host }) => `${host} startet ${guests}.`,
    en: ({ guests, host }) => `${host} starts ${guests}.`,
  },
  'guest-answers': {
    de: ({ guests, form }) => `${guests} ${form('ist', 'sind')} wieder erreichbar.`,
    en: ({ guests, form }) => `${guests} ${form('is', 'are')} reachable again.`,
  },
  'guest-moved': {
    de: ({ guests, form, what, host }) =>
      `${guests} ${form('wurde', 'wurden')} ${what.pauseMs > 0 ? 'im laufenden Betrieb ' : ''}von ${what.from} nach ${host} migriert.`,
    en: ({ guests, form, what, host }) =>
      `${guests} ${form('was', 'were')} migrated from ${what.from} to ${host}${what.pauseMs > 0 ? ' while running' : ''}.`,
  },
  'device-state': {
    de: ({ names, what }) => `Pool ${what.pool}: ${names} ${DEVICE_STATE[what.state].de}.`,
    en: ({ names, what }) => `Pool ${what.pool}: ${names} ${DEVICE_STATE[what.state].en}.`,
  },
  'pool-suspended': {
    de: ({ names, what }) =>
      `Pool ${what.pool} stoppt alle Zugriffe: Ohne ${names} reicht die Redundanz nicht aus (SUSPENDED).`,
    en: ({ names, what }) =>
      `Pool ${what.pool} stops all I/O: there is not enough redundancy without ${names} (SUSPENDED).`,
  },
  'pool-resumed': {
    de: ({ what }) => `Pool ${what.pool} arbeitet wieder.`,
    en: ({ what }) => `Pool ${what.pool} resumes I/O.`,
  },
  'resilver-begins': {
    de: ({ what }) => `Pool ${what.pool} stellt die Redundanz wieder her (Resilver).`,
    en: ({ what }) => `Pool ${what.pool} restores its redundancy (resilver).`,
  },
  'resilver-ends': {
    de: ({ what }) => `Pool ${what.pool}: Der Resilver ist abgeschlossen.`,
    en: ({ what }) => `Pool ${what.pool}: the resilver has finished.`,
  },
  'scrub-repaired': {
    de: ({ what }) =>
      `Pool ${what.pool}: Der Scrub hat beschädigte Daten gefunden und ${mibText(what.bytes)} repariert.`,
    en: ({ what }) => `Pool ${what.pool}: the scrub found corrupt data and repaired ${mibText(what.bytes)}.`,
  },
};

/** Formats a wait from its duration (`span`) and the clock time of its start (`since`). */
type WaitPhrase = (span: string, since: string) => string;

/** The phrase for each kind of wait between two steps. It follows "Waited:". */
export const waitPhrases: {
  readonly [K in WaitReason]: { readonly de: WaitPhrase; readonly en: WaitPhrase };
} = {
  token: { de: (span) => `Token-Timeout von ${span}`, en: (span) => `token timeout of ${span}` },
  consensus: { de: (span) => `Consensus-Timeout von ${span}`, en: (span) => `consensus timeout of ${span}` },
  'device-vote': {
    de: (span) => `${span} auf die Stimme des QDevice`,
    en: (span) => `${span} for the QDevice vote`,
  },
  'manager-round': {
    de: (span) => `${span} bis zur nächsten Runde des CRM`,
    en: (span) => `${span} until the next CRM round`,
  },
  'offline-delay': {
    de: (span, since) => `${span} ohne Lebenszeichen, gezählt ab ${since}`,
    en: (span, since) => `${span} without a sign of life, counted from ${since}`,
  },
  'lock-lifetime': {
    de: (span, since) =>
      `über ${span} auf den Ablauf des Locks, der zuletzt um ${since} erneuert wurde, und dann bis zum nächsten Versuch, ihn zu übernehmen`,
    en: (span, since) =>
      `over ${span} for the lock to expire, which was last renewed at ${since}, then until the next attempt to take it`,
  },
  'lrm-round': {
    de: (span) => `${span} bis zur nächsten Runde des LRM`,
    en: (span) => `${span} until the next LRM round`,
  },
  boot: { de: (span) => `${span} auf das Booten`, en: (span) => `${span} for the guest to boot` },
  watchdog: {
    de: (span, since) => `${span} seit dem letzten Signal an den Watchdog um ${since}`,
    en: (span, since) => `${span} since the last watchdog update at ${since}`,
  },
  'watchdog-device': {
    de: (span) => `${span} auf das Watchdog-Gerät`,
    en: (span) => `${span} for the watchdog device`,
  },
};
