import type { Finding, Ticket } from '../../src/course/drill/drill.ts';
import { guestsRun, threeVotes } from '../../src/course/drill/goals.ts';
import { HARMS } from '../../src/course/drill/harms.ts';
import { editCorosync } from './scripts.ts';

const quorumLost: Finding = {
  text: {
    de: 'Der Cluster hat während Ihrer Arbeit das Quorum verloren.',
    en: 'The cluster lost quorum while you were working on it.',
  },
  holds: ({ events }) => events.some(({ type }) => type === 'quorum.lost'),
};

const BY_HAND = {
  text: {
    de: 'Ein von Hand geschriebener Abschnitt `device` erhöht nur die erwarteten Stimmen. Ohne die Zertifikate aus dem Setup stimmt das QDevice nie ab.',
    en: 'A hand-written `device` section only raises the expected votes. Without the certificates from the setup, the QDevice never votes.',
  },
  script: editCorosync(
    String.raw`s/^quorum {/&\ndevice {\nmodel: net\nvotes: 1\nnet {\nhost: {qdeviceIp}\nalgorithm: ffsplit\ntls: on\n}\n}/`,
  ),
  harm: HARMS.deadVote,
};

const REBOOT = {
  text: {
    de: 'Ein Neustart „zur Sicherheit“ nimmt dem Cluster die zweite Stimme. Der andere Node verliert das Quorum. Dauert das länger als eine Minute, startet sein Watchdog ihn samt HA-Gästen neu.',
    en: 'A reboot “to be on the safe side” takes away the second vote. The other node loses quorum. If that lasts more than a minute, its watchdog resets it along with its HA guests.',
  },
  script: `{b}# poweroff
    @ advance 2m
    @ fault power-on {b}`,
  harm: HARMS.fenced,
};

const INSTALL = `{qdevice}# apt install -y corosync-qnetd
  {a}# apt install -y corosync-qdevice`;

export const ticket: Ticket = {
  from: { de: 'IT-Leitung', en: 'Head of IT' },
  text: {
    de: 'Laut Betriebshandbuch hat unser Cluster drei Stimmen: {a}, {b} und das QDevice auf `{qdevice}` ({qdeviceIp}). Das neue Monitoring zählt nur zwei. Bitte bringen Sie das vor dem Patchday in Ordnung.',
    en: 'According to the runbook, our cluster has three votes: {a}, {b} and the QDevice on `{qdevice}` ({qdeviceIp}). The new monitoring counts only two. Please fix this before patch day.',
  },
  layout: { nodes: 2, qdevice: 'active', isReplicated: true, hasHa: true },
  goals: [threeVotes, guestsRun],
  harms: [quorumLost],
  hint: {
    de: '`pvecm status` zeigt, ob das QDevice gar nicht eingerichtet ist oder nur nicht abstimmt. Prüfen Sie dann beide Seiten: `corosync-qdevice` auf den Nodes und `corosync-qnetd` auf `{qdevice}`.',
    en: '`pvecm status` shows whether the QDevice is not set up at all or just not voting. Then check both ends: `corosync-qdevice` on the nodes and `corosync-qnetd` on `{qdevice}`.',
  },
  drills: [
    {
      lesson: 'L7.3',
      setup: `{qdevice}# systemctl disable corosync-qnetd; reboot
        @ advance 5m`,
      clues: [
        ['{a}# pvecm status', 'A,NV,NMW'],
        ['{qdevice}# systemctl status corosync-qnetd', 'inactive (dead)'],
      ],
      cause: {
        de: '`corosync-qnetd` war auf `{qdevice}` deaktiviert und ist nach einem Neustart nicht mehr angelaufen.',
        en: '`corosync-qnetd` was disabled on `{qdevice}` and did not come back after a reboot.',
      },
      fix: {
        de: 'Starten und aktivieren Sie den Dienst. Die Nodes verbinden sich von selbst wieder.',
        en: 'Start and enable the service. The nodes reconnect by themselves.',
      },
      solution: '{qdevice}# systemctl enable --now corosync-qnetd',
      trap: REBOOT,
    },
    {
      lesson: 'L7.3',
      setup: `{a}# rm -r /etc/corosync/qdevice/net/nssdb
        {b}# rm -r /etc/corosync/qdevice/net/nssdb
        ? {a}# systemctl restart corosync-qdevice
        ? {b}# systemctl restart corosync-qdevice
        @ advance 5m`,
      clues: [
        ['{a}# pvecm status', 'Total votes:      2'],
        ['{a}# journalctl -u corosync-qdevice', "Can't init nss"],
      ],
      cause: {
        de: 'Auf beiden Nodes wurde die Zertifikatsdatenbank des QDevice gelöscht. Ohne sie startet `corosync-qdevice` nicht.',
        en: 'The certificate database of the QDevice was deleted on both nodes. `corosync-qdevice` cannot start without it.',
      },
      fix: {
        de: 'Entfernen Sie das QDevice und richten Sie es neu ein, während beide Nodes laufen.',
        en: 'Remove the QDevice and set it up again while both nodes are running.',
      },
      solution: `{a}# pvecm qdevice remove
        {a}# pvecm qdevice setup {qdeviceIp}
        {a}# yes
        {a}# proxmox`,
      trap: REBOOT,
    },
    {
      lesson: 'L7.3',
      layout: { qdevice: 'host' },
      setup: `${INSTALL}
        ? {a}# pvecm qdevice setup {qdeviceIp}
        ? {a}# yes
        ? {a}# proxmox
        @ advance 1m`,
      clues: [
        ['{a}# pvecm status', 'Expected votes:   2'],
        ['{b}# dpkg -s corosync-qdevice', 'is not installed'],
      ],
      cause: {
        de: 'Das Setup des QDevice ist abgebrochen, weil auf {b} das Paket `corosync-qdevice` fehlte.',
        en: 'The QDevice setup failed because the `corosync-qdevice` package was missing on {b}.',
      },
      fix: {
        de: 'Installieren Sie das Paket auf jedem Node und wiederholen Sie das Setup mit `--force`.',
        en: 'Install the package on every node and repeat the setup with `--force`.',
      },
      solution: `{b}# apt install -y corosync-qdevice
        {a}# pvecm qdevice setup {qdeviceIp} --force`,
      trap: BY_HAND,
    },
    {
      lesson: 'L7.3',
      layout: { qdevice: 'host' },
      setup: `${INSTALL}
        {b}# apt install -y corosync-qdevice
        {qdevice}# sed -i 's/^PermitRootLogin.*/PermitRootLogin no/' /etc/ssh/sshd_config; systemctl reload ssh
        @ advance 1m`,
      clues: [
        ['{a}# pvecm status', 'Expected votes:   2'],
        ['{qdevice}# grep PermitRootLogin /etc/ssh/sshd_config', 'PermitRootLogin no'],
      ],
      cause: {
        de: 'Das QDevice wurde nie eingerichtet. Das Setup meldet sich als root an `{qdevice}` an, und dort ist das verboten.',
        en: 'The QDevice was never set up. The setup logs in to `{qdevice}` as root, which that host does not allow.',
      },
      fix: {
        de: 'Erlauben Sie die Anmeldung als root für die Dauer des Setups. Im Betrieb braucht das QDevice kein SSH.',
        en: 'Allow root logins for the duration of the setup. The QDevice does not need SSH afterwards.',
      },
      solution: `{qdevice}# sed -i 's/^PermitRootLogin.*/PermitRootLogin yes/' /etc/ssh/sshd_config; systemctl reload ssh
        {a}# pvecm qdevice setup {qdeviceIp}
        {a}# yes
        {a}# proxmox`,
      trap: BY_HAND,
    },
  ],
};
