/**
 * The fields of the cluster-wide status commands. The ratings are model-labelled. For the values, see pve-ha-manager
 * (`API2/HA/Status.pm`, `Tools.pm`, `Manager.pm`, `NodeStatus.pm`), pve-manager (`API2Tools.pm`), pve-network
 * (`Zones.pm`), QEMU (`RunState`) and Ceph (`pg_state_string`).
 */
import { CEPH, judged, NONSENSE, PAIR, type Register, read, state } from './entries.ts';

const GIB = 2 ** 30;
const STALE = 'old timestamp - dead?|detected time drift!';
const LOAD = 'Momentary load does not decide whether a guest survives a failure.';

/** Finds the value of `key` in the JSON objects whose id starts with the pattern `id`. */
const json = (id: string, key: string): RegExp =>
  new RegExp(`\\{(?=[^}]*"id":"${id})[^}]*"${key}":"?([^",}]*)`);

export const CLUSTER_REGISTER: Register = {
  'pvecm status': {
    'Name, Nodeid, Node ID': 'They identify the cluster and its members, which corosync.conf defines.',
    'Config Version, Ring ID': 'These counters have no bad value.',
    'Transport, Secure auth, Quorum provider':
      'They repeat settings, and the votes and links show whether those work.',
    Date: 'It repeats the output of date.',
    'Nodes, Highest expected, Quorum': 'Corosync derives these numbers from the members and their votes.',
    Quorate: [state(/^Quorate: +(Yes)/, 'No'), judged(/^Quorum: +2 ( )/, 'Activity blocked')],
    'Expected votes': state(/^Expected votes: +(3)/, '4|1'),
    'Total votes': state(/^Total votes: +(3)/, '2|1'),
    Flags: state(/^Flags: +(Quorate)/, ` |Quorate ${NONSENSE}`),
    Votes: [judged(/^0x0+[1-3] +(1)/, '0'), judged(/^0x0+ +(1 +Qdevice)/, '0            Qdevice (votes 1)')],
    Qdevice: state(/(A,V,NMW)/, 'NR|NA,NV,NMW|A,NV,NMW|NA,V,NMW', 'A,V,MW'),
  },
  'ha-manager status': {
    quorum: state(/^quorum (OK)/, "No quorum on node 'pve1'!"),
    master: [
      state(/^master \S+ \((active)/, `${STALE}|idle`),
      judged(/^master .*()/, '', ' - static load CRS'),
    ],
    fencing: [
      state(
        /^fencing (.*)/,
        'disarming, resource mode: freeze (CRM watchdog active)|disarmed, resource mode: ignore (CRM watchdog released)|standby (CRM watchdog standby)',
      ),
      state(/CRM watchdog (active)/, 'released'),
    ],
    lrm: [
      state(
        /^lrm \S+ \((\w+)/,
        `${STALE}|maintenance mode|restart mode|shutdown mode|lost_agent_lock|wait_for_agent_lock|unknown`,
      ),
      judged(/^lrm \S+ \((.*)\)/, 'unable to read lrm status'),
      state(/active, watchdog (active)/, 'released'),
    ],
    service: state(
      /^service .*, (started)/,
      'error|fence|recovery|freeze|queued|ignored|deleting|not found',
      'starting|migrate|relocate|request_start|request_start_balance',
    ),
  },
  'pvesh get /cluster/resources --output-format json': {
    'id, type, vmid, node, name, storage, sdn, network, network-type': 'They identify the resource.',
    'content, plugintype, shared, template, lock':
      'They repeat storage.cfg and the configuration of the guest.',
    'cpu, diskread, diskwrite, netin, netout, memhost, uptime': LOAD,
    'level, tags, cgroup-mode': 'Subscription, tags and cgroup version play no part in a failover.',
    status: [
      state(
        json('qemu', 'status'),
        'io-error|internal-error|guest-panicked|paused|suspended|prelaunch|shutdown|watchdog|debug|postmigrate|unknown|stopped',
      ),
      state(json('lxc', 'status'), 'unknown|stopped'),
      state(json('node', 'status'), 'offline|unknown'),
      state(json('storage/pve./guests', 'status'), 'unknown'),
      state(json('storage/pve./pbs', 'status'), 'unknown'),
      state(json('(?:sdn|network)', 'status'), 'error|pending', 'available'),
    ],
    hastate: [
      state(json('(?:qemu|lxc)', 'hastate'), 'error|fence|recovery|freeze', 'migrate|relocate|request_start'),
      state(json('node', 'hastate'), 'maintenance|unknown|fence|gone'),
    ],
    maxcpu: [
      judged(json('qemu', 'maxcpu'), '24', '16'),
      judged(json('node', 'maxcpu'), '2', '4', PAIR),
      judged(json('lxc', 'maxcpu'), '', '24'),
    ],
    'mem, maxmem': [
      judged(json('node', 'mem'), `${63 * GIB}`, `${30 * GIB}`, PAIR),
      read(json('lxc', 'mem'), `${GIB / 4}`),
    ],
    'disk, maxdisk': [
      judged(json('storage/pve./guests', 'disk'), `${799 * GIB}`, `${400 * GIB}`, PAIR),
      judged(json('storage/pve./guests', 'disk'), `${1990 * GIB}`, '', CEPH),
      judged(json('storage/pve./pbs', 'disk'), `${4000 * GIB}`),
      judged(json('node', 'disk'), `${800 * GIB}`, `${400 * GIB}`),
      judged(json('lxc', 'disk'), `${32 * GIB}`, `${20 * GIB}`),
    ],
    pool: judged(/"pool":"(prod)"/, 'test', '', {
      given: [
        ['jobs.cfg', 'all 1', 'pool prod'],
        ['pvesh', /"template"/g, '"pool":"prod",$&'],
      ],
    }),
  },
  'ceph status': {
    'cluster, services, data, io': 'These are headings.',
    'id, pools': 'The id has no bad value, and the pools are listed by another command.',
    'client, recovery, progress': LOAD,
    health: state(
      /(HEALTH_OK)/,
      'HEALTH_WARN|HEALTH_ERR|HEALTH_WOBBLY|HEALTH_OK\n            (muted: OSD_NEARFULL)',
    ),
    mon: state(
      /mon: (.*)/,
      '3 daemons, quorum pve1,pve2 (age 2m), out of quorum: pve3|1 daemons, quorum pve1 (age 7d)',
      '3 daemons, quorum pve1,pve2,pve3 (age 7d) [leader: pve1]',
    ),
    mgr: state(/mgr: (.*)/, 'no daemons active (since 4m)', 'pve2(active, since 3h)'),
    mds: state(/mds: (.*)/, '0/1 daemons up (1 failed)', '2/2 daemons up, 1 hot standby'),
    osd: [state(/(6) up/, '5'), state(/(6) in /, '5')],
    flags: judged(
      / osd: .*()/,
      `\n         flags pauserd,pausewr|\n         flags nodown|\n         flags noout|\n         flags ${NONSENSE}`,
    ),
    volumes: state(/volumes: (.*)/, '0/1 healthy, 1 recovering|0/1 healthy, 1 failed'),
    objects: 'The usage shows how much room they take.',
    usage: state(/usage: +(.*) \//, '5.3 TiB used, 717 GiB|5.9 TiB used, 102 GiB', '900 GiB used, 5.1 TiB'),
    pgs: state(
      /193 (active\+clean)/,
      `active+undersized+degraded|undersized+peered|down|incomplete|unknown|peering|stale+active+clean|active+clean+inconsistent|active+clean+laggy|active+clean+snaptrim_error|active+remapped+backfill_toofull|active+recovery_unfound|active+clean+${NONSENSE}`,
      'active+clean+scrubbing|active+clean+scrubbing+deep|active+clean+snaptrim|active+clean+snaptrim_wait|active+remapped+backfilling|active+remapped+backfill_wait',
    ),
  },
  'ceph osd tree': {
    'ID, TYPE, NAME': judged(/host (pve\d)/, 'elsewhere'),
    CLASS: read(/(ssd)/, 'hdd'),
    WEIGHT: read(/ssd +(\S+)/, '2.00000'),
    STATUS: state(/ (up) /, 'down|destroyed|DNE'),
    REWEIGHT: state(/ up +(\S+)/, '0', '0.95000'),
    'PRI-AFF': 'It only selects the copy that serves reads.',
  },
  'ceph osd pool ls detail': {
    pool: [judged(/'(guests)'/, 'other'), state(/'guests' (replicated)/, '')],
    size: state(/'guests'.* size (3)/, '2|1'),
    min_size: state(/'guests'.* min_size (2)/, '1|3'),
    crush_rule: state(/'guests'.* crush_rule (0)/, '7'),
    flags: state(
      /'guests'.* flags (\S+)/,
      'hashpspool,full|hashpspool,full,full_quota|hashpspool,nearfull|hashpspool,backfillfull',
      'hashpspool,selfmanaged_snaps|hashpspool,nodelete,bulk',
    ),
    'object_hash, pg_num, pgp_num, autoscale_mode, stripe_width, read_balance_score':
      'They affect balance and speed, not the number of copies.',
    'last_change, application': 'A counter and a label have no bad value.',
  },
  'ceph osd crush rule dump': {
    rule_id: judged(/"rule_id": (0)/, '7'),
    'rule_name, item': 'They repeat rule_id and item_name.',
    'steps, op': state(/"(chooseleaf_firstn)"/, ''),
    item_name: judged(/"(default)"/, 'default~hdd|pve1', 'default~ssd'),
    num: judged(/"num": (0)/, '1|2', '3'),
    type: state(/"(host)"/, 'osd|rack'),
  },
  'getent hosts backup.example.com': {
    address: judged(/^(\S+)/, '192.0.2.11|192.0.2.80', '192.0.2.31'),
    name: 'It repeats the argument.',
  },
};
