- id: M5-Q1
  revision: 2
  type: single
  level: understand
  lesson: L5.1
  source:
    title: 'Zhang et al., End-to-end Data Integrity for File Systems: A ZFS Case Study, FAST ’10'
    url: http://research.cs.wisc.edu/adsl/Publications/zfs-corruption-fast10.html
  read:
    de: '#die-prüfsumme-verrät-den-schaden'
    en: '#a-checksum-reveals-the-damage'
  question:
    de: Eine Disk bestätigt einen Schreibvorgang, führt ihn aber nicht aus. Warum bemerkt ZFS das beim nächsten Lesen?
    en: A disk acknowledges a write but never performs it. Why does ZFS notice on the next read?
  options:
    - de: Die Prüfsumme steht getrennt von den Daten des Blocks.
      en: The checksum is stored separately from the data.
      right: true
      why:
        de: Die Prüfsumme gehört schon zum neuen Inhalt, und der alte passt nicht dazu.
        en: The checksum already belongs to the new content, and the old content does not match it.
    - de: Die Prüfsumme steht direkt hinter den Daten.
      en: The checksum is stored right after the data.
      why:
        de: Dann wäre sie ebenfalls alt geblieben und würde zu den alten Daten passen.
        en: The old checksum would then still be there too, and it would match the old data.
    - de: ZFS vergleicht immer beide Seiten des Mirrors.
      en: ZFS always compares both sides of the mirror.
      why:
        de: ZFS liest nur eine Seite und erkennt den Fehler sogar auf einer einzelnen Disk.
        en: ZFS reads only one side, and detects the error even on a single disk.
    - de: ZFS führt ein Protokoll über jeden Block.
      en: ZFS keeps a log of every block.
      why:
        de: Beim Lesen zieht ZFS kein Protokoll heran, sondern vergleicht den Block mit seiner Prüfsumme.
        en: ZFS consults no log when it reads. It compares the block with its checksum.

- id: M5-Q2
  revision: 2
  type: single
  level: understand
  lesson: L5.1
  source:
    title: 'Zhang et al., End-to-end Data Integrity for File Systems: A ZFS Case Study, FAST ’10'
    url: http://research.cs.wisc.edu/adsl/Publications/zfs-corruption-fast10.html
  read:
    de: '#selbstheilung-aus-der-anderen-kopie'
    en: '#self-healing-from-the-other-copy'
  question:
    de: Ein Pool besteht aus einer einzigen Disk mit Standardeinstellungen. Ein Programm liest eine Datei, in der ein Datenblock verfälscht ist. Was geschieht?
    en: A pool consists of a single disk with default settings. A program reads a file in which one data block is corrupt. What happens?
  options:
    - de: Es erhält einen Lesefehler.
      en: It gets a read error.
      right: true
      why:
        de: ZFS erkennt den Fehler an der Prüfsumme, hat aber keine zweite Kopie.
        en: ZFS detects the error from the checksum, but has no second copy.
    - de: Es erhält die verfälschten Daten.
      en: It gets the corrupt data.
      why:
        de: ZFS prüft jeden gelesenen Block, auch ohne Redundanz.
        en: ZFS verifies every block it reads, even without redundancy.
    - de: ZFS repariert den Block aus der Prüfsumme.
      en: ZFS repairs the block from its checksum.
      why:
        de: Die Prüfsumme erkennt den Fehler nur. Zum Reparieren braucht ZFS eine Kopie oder Parität.
        en: The checksum only detects the error. A repair needs a copy or parity.
    - de: Der ganze Pool geht offline.
      en: The whole pool goes offline.
      why:
        de: Betroffen ist nur diese Datei, alle anderen bleiben lesbar.
        en: Only this file is affected, and all the others remain readable.

- id: M5-Q3
  revision: 2
  type: read-output
  level: analyse
  topics: [scrub-output]
  template: scrub-repaired
  lesson: L5.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-scrub-prüft-was-niemand-liest'
    en: '#a-scrub-checks-what-nobody-reads'
  question:
    de: Nach dem monatlichen Scrub sehen Sie diese Ausgabe. Was ist passiert?
    en: After the monthly scrub, you see this output. What has happened?
  output: '{output}'
  options:
    - de: '`{bad}` lieferte falsche Daten, alles ist repariert.'
      en: '`{bad}` returned wrong data, and all of it is repaired.'
      right: true
      why:
        de: '`CKSUM` zählt die Fehler von `{bad}`, und die letzte Zeile zeigt, dass `{good}` gute Kopien hatte.'
        en: '`CKSUM` counts the errors on `{bad}`, and the last line shows that `{good}` had good copies.'
    - de: '`{bad}` meldete Lesefehler, alles ist repariert.'
      en: '`{bad}` reported read errors, and all of them are repaired.'
      why:
        de: Gemeldete Fehler stünden unter `READ`, und dort steht 0.
        en: Reported errors would appear under `READ`, which is 0.
    - de: '`{bad}` lieferte falsche Daten, Dateien sind verloren.'
      en: '`{bad}` returned wrong data, and files are lost.'
      why:
        de: Verlorene Dateien stünden in der letzten Zeile, die aber keine Fehler nennt.
        en: Lost files would appear in the last line, which reports no errors.
    - de: '`{good}` lieferte falsche Daten, `{bad}` hat sie repariert.'
      en: '`{good}` returned wrong data, which `{bad}` repaired.'
      why:
        de: Der Zähler steht bei der Disk, die den Fehler gemacht hat.
        en: The counter is shown next to the disk that made the error.

- id: M5-Q4
  revision: 2
  type: order
  level: remember
  lesson: L5.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#zfs-schreibt-in-transaktionsgruppen'
    en: '#zfs-writes-in-transaction-groups'
  question:
    de: Ein Programm schreibt asynchron in eine Datei auf ZFS. In welcher Reihenfolge geschieht Folgendes?
    en: A program writes to a file on ZFS asynchronously. In what order do these steps happen?
  items:
    - de: Die Änderung liegt im RAM, das Programm arbeitet weiter.
      en: The change is held in RAM and the program continues.
      why:
        de: Ein asynchroner Schreibvorgang wartet nicht auf die Disk.
        en: An asynchronous write does not wait for the disk.
    - de: Die Transaktionsgruppe wird geschlossen.
      en: The transaction group closes.
      why:
        de: ZFS sammelt Änderungen standardmäßig bis zu fünf Sekunden lang.
        en: By default, ZFS collects changes for up to five seconds.
    - de: Die Datenblöcke werden an freie Stellen geschrieben.
      en: The data blocks are written to free space.
      why:
        de: Die alten Blöcke bleiben dabei unberührt und gültig.
        en: The old blocks remain untouched and valid in the meantime.
    - de: Die Zeiger, die zu ihnen führen, werden neu geschrieben.
      en: The pointers that lead to them are rewritten.
      why:
        de: Sie brauchen die Adressen und Prüfsummen der neuen Blöcke.
        en: They need the addresses and checksums of the new blocks.
    - de: Ein neuer Uberblock wird geschrieben.
      en: A new uberblock is written.
      why:
        de: Dieser letzte Schritt macht den neuen Zustand auf einmal gültig.
        en: This last step makes the whole new state valid at once.
  why:
    de: Bis zum letzten Schritt gilt der alte Baum, deshalb hinterlässt ein Absturz keinen halben Zustand.
    en: The old tree stays valid until the last step, so a crash never leaves a half-written state.

- id: M5-Q5
  revision: 2
  type: single
  level: understand
  lesson: L5.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#zfs-schreibt-in-transaktionsgruppen'
    en: '#zfs-writes-in-transaction-groups'
  question:
    de: Ein Skript hängt ohne `fsync` eine Zeile an eine Datei auf ZFS an. Zwei Sekunden später fällt der Strom aus. Was finden Sie nach dem Neustart?
    en: A script appends a line to a file on ZFS without calling `fsync`. Two seconds later, the power fails. What do you find after the reboot?
  options:
    - de: Der Pool ist konsistent, die Zeile kann fehlen.
      en: The pool is consistent, but the line may be missing.
      right: true
      why:
        de: Es gilt die letzte vollständige Transaktionsgruppe, und die Zeile lag vielleicht noch im RAM.
        en: The last complete transaction group applies, and the line may still have been in RAM.
    - de: Der Pool ist konsistent, die Zeile steht sicher darin.
      en: The pool is consistent, and the line is certainly there.
      why:
        de: Das garantiert ZFS nur für synchrone Schreibvorgänge.
        en: ZFS guarantees that only for synchronous writes.
    - de: Der Pool muss erst mit einem Scrub repariert werden.
      en: The pool has to be repaired with a scrub first.
      why:
        de: Copy-on-Write lässt den alten Zustand intakt, es gibt nichts zu reparieren.
        en: Copy-on-write leaves the old state intact, so there is nothing to repair.
    - de: Der Pool ist nur mit einem SLOG konsistent.
      en: The pool is consistent only if it has a SLOG.
      why:
        de: Ein SLOG beschleunigt synchrone Schreibvorgänge und ändert nichts an der Konsistenz.
        en: A SLOG speeds up synchronous writes and has no effect on consistency.

- id: M5-Q6
  revision: 2
  type: single
  level: understand
  lesson: L5.3
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#zfs-send-überträgt-nur-die-differenz'
    en: '#zfs-send-transfers-only-the-difference'
  question:
    de: Auf einer VM-Disk mit 2 TB haben sich seit dem letzten Snapshot 50 MB geändert. Wie findet `zfs send` sie in Sekunden?
    en: On a 2 TB VM disk, 50 MB have changed since the last snapshot. How does `zfs send` find them within seconds?
  options:
    - de: Es überspringt alle Blöcke, die älter als der Snapshot sind.
      en: It skips every block that is older than the snapshot.
      right: true
      why:
        de: ZFS hält für jeden Block fest, wann er geschrieben wurde, und muss deshalb nicht suchen.
        en: ZFS records when each block was written, so it does not have to search.
    - de: Es vergleicht die Prüfsummen mit denen auf dem Ziel.
      en: It compares checksums with those on the target node.
      why:
        de: '`zfs send` erzeugt nur einen Datenstrom und fragt das Ziel nichts.'
        en: '`zfs send` only produces a stream and never asks the target anything.'
    - de: Es liest die Änderungen aus einem Protokoll.
      en: It reads the changes from a write log.
      why:
        de: ZFS braucht dafür kein eigenes Protokoll, denn es kennt das Alter jedes Blocks.
        en: ZFS needs no separate log for this, because it knows the age of every block.
    - de: Es prüft die Änderungszeit der Dateien in der VM.
      en: It checks the timestamps of the files in the VM.
      why:
        de: Für ZFS ist die VM-Disk eine Folge von Blöcken ohne Dateien.
        en: To ZFS, the VM disk is a sequence of blocks without any files.

- id: M5-Q7
  revision: 2
  type: multiple
  level: understand
  lesson: L4.4
  source:
    title: 'Zhang et al., End-to-end Data Integrity for File Systems: A ZFS Case Study, FAST ’10'
    url: http://research.cs.wisc.edu/adsl/Publications/zfs-corruption-fast10.html
  read:
    de: '#ecc-speicher-schützt-die-daten-im-ram'
    en: '#ecc-memory-protects-the-data-in-ram'
  question:
    de: Sie überlegen, ZFS auf einem Server ohne ECC-RAM zu betreiben. Welche Aussagen stimmen?
    en: You are considering running ZFS on a server without ECC RAM. Which statements are true?
  options:
    - de: ZFS läuft auch ohne ECC, empfohlen ist es trotzdem.
      en: ZFS works without ECC, although ECC is recommended.
      right: true
      why:
        de: Speicherfehler gefährden jedes Dateisystem, ZFS nicht mehr als andere.
        en: Memory errors endanger every file system, and ZFS no more than others.
    - de: Ein Speicherfehler kann eine gültige Prüfsumme bekommen.
      en: A memory error can end up with a valid checksum.
      right: true
      why:
        de: Kippt das Bit vor der Berechnung, beschreibt die Prüfsumme die falschen Daten.
        en: If the bit flips before the calculation, the checksum describes the wrong data.
    - de: Ein Scrub ohne ECC zerstört nach und nach den Pool.
      en: Without ECC, a scrub gradually destroys the pool.
      why:
        de: ZFS schreibt eine Reparatur nur, wenn deren Daten selbst zur Prüfsumme passen.
        en: ZFS writes a repair only if the replacement data itself matches the checksum.
    - de: Ein Mirror gleicht Speicherfehler aus.
      en: A mirror makes up for memory errors.
      why:
        de: Beide Disks bekommen dieselben falschen Daten aus demselben RAM.
        en: Both disks receive the same wrong data from the same RAM.

- id: M5-Q8
  revision: 3
  type: match
  level: understand
  lesson: L5.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#copy-on-write-zfs-überschreibt-nie-an-ort-und-stelle'
    en: '#copy-on-write-zfs-never-overwrites-in-place'
  question:
    de: Sie lösen ein Hardware-RAID durch ZFS ab. Was beseitigt welches Problem?
    en: You replace a hardware RAID with ZFS. What solves each of these problems?
  pairs:
    - left:
        de: Eine Disk liefert unbemerkt falsche Daten.
        en: A disk returns wrong data unnoticed.
      right:
        de: Prüfsummen und Selbstheilung
        en: Checksums and self-healing
      why:
        de: ZFS erkennt die falsche Kopie und ersetzt sie durch die geprüfte.
        en: ZFS identifies the bad copy and replaces it with the verified one.
    - left:
        de: Ein Volume ist voll, das daneben fast leer.
        en: One volume is full while another is almost empty.
      right:
        de: Ein Pool für alle Datasets
        en: One pool for all datasets
      why:
        de: Alle Datasets nutzen den freien Platz des Pools. Sie müssen ihn also nicht vorab aufteilen.
        en: All datasets draw on the free space of the pool, so you do not divide it up in advance.
    - left:
        de: Der Ersatzserver eines anderen Herstellers kann das Array nicht lesen.
        en: A spare server from another vendor cannot read the array.
      right:
        de: Direkter Zugriff auf jede Disk
        en: Direct access to each disk
      why:
        de: Kein Controller schreibt sein eigenes Format auf die Disks. Jeder Server mit ZFS kann sie deshalb lesen.
        en: No controller puts its own format on the disks, so any server with ZFS can read them.
    - left:
        de: Nach einem Stromausfall stimmt die Parität nicht mehr.
        en: The parity no longer matches after a power cut.
      right:
        de: Copy-on-Write
        en: Copy-on-write
      why:
        de: Daten und Parität gelten erst, wenn beide vollständig geschrieben sind.
        en: Data and parity become valid only once both are completely written.
  why:
    de: ZFS übernimmt die Aufgaben von RAID-Controller und Dateisystem und kennt deshalb Inhalt und Kopien jedes Blocks.
    en: ZFS does the jobs of both the RAID controller and the file system, so it knows the content and the copies of every block.

- id: M5-Q9
  revision: 2
  type: single
  level: understand
  lesson: L5.3
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-snapshot-behält-die-alten-blöcke'
    en: '#a-snapshot-keeps-the-old-blocks'
  question:
    de: Ein Kunde legt stündlich ZFS-Snapshots an und will deshalb auf Backups verzichten. Wogegen ist er dann ungeschützt?
    en: A customer takes hourly ZFS snapshots and therefore wants to do without backups. What does that leave them unprotected against?
  options:
    - de: Gegen den Verlust des ganzen Pools
      en: The loss of the whole pool
      right: true
      why:
        de: Snapshots liegen im selben Pool und teilen sich die Blöcke mit dem Original.
        en: Snapshots are in the same pool and share their blocks with the original.
    - de: Gegen das Löschen einer Datei
      en: The deletion of a file
      why:
        de: Der Snapshot hält ihre Blöcke fest, sie lässt sich daraus zurückholen.
        en: The snapshot keeps its blocks, so you can restore the file from there.
    - de: Gegen ein missglücktes Update in einer VM
      en: A failed update inside a VM
      why:
        de: Sie können die Disk auf den Snapshot vor dem Update zurücksetzen.
        en: You can roll the disk back to the snapshot from before the update.
    - de: Gegen das Überschreiben einer Datei
      en: An overwritten document
      why:
        de: Snapshots sind schreibgeschützt und behalten den alten Inhalt.
        en: Snapshots are read-only and keep the old content.

- id: M5-Q10
  revision: 3
  type: single
  level: analyse
  lesson: L5.4
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#cache-ssds-l2arc-und-special-vdev'
    en: '#cache-ssds-l2arc-and-special-vdev'
  question:
    de: Ein Pool aus gespiegelten Festplatten nutzt eine SSD als L2ARC und eine weitere, ungespiegelt, als Special-vdev. Welcher Ausfall kostet Sie den ganzen Pool?
    en: A pool of mirrored hard disks uses one SSD as an L2ARC and another, without a mirror, as a special vdev. Which failure costs you the whole pool?
  options:
    - de: Der des Special-vdevs, nicht aber der des L2ARC
      en: That of the special vdev, but not of the L2ARC
      right: true
      why:
        de: Das Special-vdev enthält die Metadaten im Original, der L2ARC dagegen nur Kopien.
        en: The special vdev holds the only copy of the metadata, whereas the L2ARC holds only copies.
    - de: Der des L2ARC, nicht aber der des Special-vdevs
      en: That of the L2ARC, but not of the special vdev
      why:
        de: Der L2ARC enthält nur Kopien. Ohne ihn wird das Lesen lediglich langsamer.
        en: The L2ARC holds only copies. Without it, reads just get slower.
    - de: Jeder der beiden Ausfälle
      en: Either of the two failures
      why:
        de: Den Verlust des L2ARC übersteht der Pool, denn dessen Blöcke liegen alle auch auf den Festplatten.
        en: The pool survives the loss of the L2ARC, because the hard disks have all of its blocks too.
    - de: Keiner, denn alle Daten liegen auf den Festplatten
      en: Neither, because the hard disks hold all the data
      why:
        de: Ohne die Metadaten auf dem Special-vdev weiß ZFS nicht mehr, wo diese Blöcke liegen.
        en: Without the metadata on the special vdev, ZFS no longer knows where those blocks are.

- id: M5-Q11
  revision: 2
  type: numeric
  level: apply
  template: arc-limit
  lesson: L5.4
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#zfs-nutzt-ram-als-lesecache-der-arc'
    en: '#zfs-uses-ram-as-a-read-cache-the-arc'
  question:
    de: Sie installieren Proxmox VE 9 mit ZFS neu auf einem Node mit {ram} GiB RAM. Wie viel müssen Sie bei der Planung der Gäste für den ARC abziehen, wenn Sie die Vorgabe nicht ändern?
    en: You install Proxmox VE 9 with ZFS on a new node with {ram} GiB of RAM. If you keep the default, how much do you have to set aside for the ARC when planning your guests?
  answer: { value: '{answer}', unit: GiB, tolerance: 0.1 }
  why:
    de: Der Installer begrenzt den ARC auf 10 % des RAM, hier {tenth} GiB, aber auf höchstens 16 GiB. Erhöhen Sie die Grenze, wenn 2 GiB plus 1 GiB je TiB des Pools mehr sind.
    en: The installer limits the ARC to 10 % of the RAM, which is {tenth} GiB here, but to no more than 16 GiB. Raise the limit if 2 GiB plus 1 GiB for each TiB of the pool is more.
  errors:
    - value: '{half}'
      why:
        de: Eine neue Installation erlaubt dem ARC weit weniger als die Hälfte des RAM.
        en: A new installation allows the ARC far less than half of the RAM.

- id: M5-Q12
  type: read-output
  level: analyse
  topics: [scrub-output]
  template: scrub-permanent
  lesson: L5.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#selbstheilung-aus-der-anderen-kopie'
    en: '#self-healing-from-the-other-copy'
  question:
    de: Ein Scrub endet mit dieser Ausgabe. Wie bekommen Sie wieder korrekte Daten?
    en: A scrub ends with this output. How do you get correct data again?
  output: '{output}'
  options:
    - de: Sie holen `{file}` aus dem Backup.
      en: Restore `{file}` from a backup.
      right: true
      why:
        de: Dieselben Blöcke sind auf beiden Disks defekt, ZFS hat also keine gute Kopie mehr.
        en: The same blocks are bad on both disks, so ZFS has no good copy left.
    - de: Sie setzen die Fehler mit `zpool clear` zurück.
      en: Reset the errors with `zpool clear`.
      why:
        de: Das löscht nur die Zähler und repariert keinen Block.
        en: That only resets the counters and repairs no blocks.
    - de: Sie ersetzen `sda` und warten den Rebuild ab.
      en: Replace `sda` and wait for the rebuild.
      why:
        de: Der Rebuild liest von `sdb`, wo dieselben Blöcke defekt sind.
        en: The rebuild reads from `sdb`, where the same blocks are bad.
    - de: Sie tun nichts, der Pool ist `ONLINE`.
      en: Do nothing, as the pool is `ONLINE`.
      why:
        de: '`ONLINE` beschreibt die Disks. Die letzte Zeile nennt trotzdem eine beschädigte Datei.'
        en: '`ONLINE` describes the disks. The last line still lists a damaged file.'

- id: M5-Q14
  type: numeric
  level: apply
  template: snapshot-space
  lesson: L5.3
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-snapshot-behält-die-alten-blöcke'
    en: '#a-snapshot-keeps-the-old-blocks'
  question:
    de: Sie legen den einzigen Snapshot eines Datasets mit {size} GiB an. Danach werden {changed} GiB vorhandener Daten überschrieben und {added} GiB neue Dateien angelegt. Wie viel Platz belegt der Snapshot jetzt allein?
    en: You take the only snapshot of a dataset that holds {size} GiB. Afterwards, {changed} GiB of existing data are overwritten and {added} GiB of new files are added. How much space does the snapshot now use on its own?
  answer: { value: '{changed}', unit: GiB, tolerance: 0 }
  why:
    de: Nur die alten Versionen der überschriebenen Blöcke gehören dem Snapshot allein.
    en: Only the old versions of the overwritten blocks belong to the snapshot alone.
  errors:
    - value: '{both}'
      why:
        de: Die neuen Dateien kamen nach dem Snapshot und gehören nicht zu ihm.
        en: The new files came after the snapshot and are not part of it.
    - value: '{size}'
      why:
        de: Das ist sein gesamter Inhalt. Das meiste davon teilt sich der Snapshot mit dem Dataset.
        en: That is its entire content. The snapshot shares most of it with the dataset.

- id: M5-Q15
  type: read-output
  level: analyse
  template: degraded-mirrors
  lesson: L5.5
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#aus-vdevs-wird-ein-pool'
    en: '#vdevs-make-a-pool'
  question:
    de: In diesem Pool ist eine Disk ausgefallen, und Ersatz kommt erst morgen. Welcher weitere Ausfall würde bis dahin den ganzen Pool lahmlegen?
    en: One disk in this pool has failed, and its replacement will not arrive until tomorrow. Which further failure would take down the whole pool before then?
  output: '{output}'
  options:
    - de: Der Ausfall von `{partner}` allein
      en: A failure of `{partner}` alone
      right: true
      why:
        de: Sie ist die letzte Disk ihres Mirrors, und ohne eines seiner vdevs ist der Pool verloren.
        en: It is the last disk in its mirror, and the pool cannot survive without one of its vdevs.
    - de: Der Ausfall einer beliebigen Disk
      en: A failure of any one disk
      why:
        de: Die beiden anderen Mirrors verkraften noch je einen Ausfall.
        en: The other two mirrors can each still tolerate one failure.
    - de: Erst der Ausfall von zwei weiteren Disks
      en: Only a failure of two more disks
      why:
        de: Redundanz gilt je vdev, und eines hat keine mehr.
        en: Redundancy applies per vdev, and one of them has none left.
    - de: Erst der Ausfall aller drei Mirrors
      en: Only a failure of all three mirrors
      why:
        de: Die Daten sind über die Mirrors verteilt, nicht zwischen ihnen kopiert.
        en: The data is spread across the mirrors, not copied between them.

- id: M5-Q16
  type: single
  level: apply
  lesson: L5.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#wann-ein-slog-hilft'
    en: '#when-a-slog-helps'
  question:
    de: Sie bauen eine schnelle SSD als SLOG in einen Pool aus HDDs ein. Welche Arbeit wird dadurch schneller?
    en: You add a fast SSD as a SLOG to a pool of hard disks. Which workload gets faster?
  options:
    - de: Commits einer Datenbank mit `fsync`
      en: Database commits that use `fsync`
      right: true
      why:
        de: Synchrone Schreibvorgänge warten auf das ZIL, und das liegt jetzt auf der SSD.
        en: Synchronous writes wait for the ZIL, which is now on the SSD.
    - de: Das Kopieren großer Dateien in den Pool
      en: Copying large files into the pool
      why:
        de: Asynchrone Schreibvorgänge gehen aus dem RAM direkt auf die HDDs.
        en: Asynchronous writes go from RAM straight to the hard disks.
    - de: Das Lesen häufig benutzter Blöcke
      en: Reading frequently used blocks
      why:
        de: Ein SLOG ist kein Lesecache. ZFS liest es nur nach einem Absturz.
        en: A SLOG is not a read cache. ZFS reads it only after a crash.
    - de: Das Auflisten großer Verzeichnisse
      en: Listing very large directories
      why:
        de: Beim Auflisten wird gelesen, und das SLOG hilft nur bei synchronen Schreibvorgängen.
        en: Listing a directory is a read, and the SLOG helps only with synchronous writes.

- id: M5-Q17
  type: single
  level: understand
  lesson: L5.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#synchrone-schreibvorgänge-gehen-zuerst-ins-intent-log'
    en: '#synchronous-writes-go-to-the-intent-log-first'
  question:
    de: Ein Forum rät zu `sync=disabled`, damit Ihre Datenbank schneller wird. Was riskieren Sie damit bei einem Stromausfall?
    en: A forum recommends `sync=disabled` to speed up your database. What do you risk if the power fails?
  options:
    - de: Bereits bestätigte Transaktionen fehlen.
      en: Committed transactions are missing.
      right: true
      why:
        de: ZFS meldet dann Erfolg, obwohl die Daten erst im RAM liegen.
        en: ZFS then reports success while the data is still only in RAM.
    - de: Der Pool ist beschädigt und lässt sich nicht mehr öffnen.
      en: The pool is damaged and can no longer be opened.
      why:
        de: Copy-on-Write hält den Pool unabhängig von `sync` konsistent.
        en: Copy-on-write keeps the pool consistent regardless of `sync`.
    - de: Die Seiten des Mirrors passen nicht mehr zusammen.
      en: The sides of the mirror no longer match.
      why:
        de: Eine Transaktionsgruppe gilt ganz oder gar nicht, auch im Mirror.
        en: A transaction group applies completely or not at all, in a mirror too.
    - de: Nichts, sofern der Pool ein SLOG hat.
      en: Nothing, if the pool has a SLOG.
      why:
        de: Mit `sync=disabled` wird das SLOG gar nicht mehr beschrieben.
        en: With `sync=disabled`, nothing is written to the SLOG any more.

- id: M5-Q18
  type: single
  level: remember
  lesson: L5.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-scrub-prüft-was-niemand-liest'
    en: '#a-scrub-checks-what-nobody-reads'
  question:
    de: Ein Archiv auf einem ZFS-Mirror wird kaum je gelesen. Warum sollten Sie trotzdem regelmäßig einen Scrub laufen lassen?
    en: An archive on a ZFS mirror is hardly ever read. Why should you still scrub it regularly?
  options:
    - de: Er findet Fehler, solange eine der beiden Kopien noch gut ist.
      en: It finds errors while one of the copies is still good.
      right: true
      why:
        de: ZFS prüft nur, was gelesen wird, und der Scrub liest jede Kopie.
        en: ZFS verifies only what is read, and a scrub reads every copy.
    - de: Er ordnet verstreute Blöcke wieder hintereinander an.
      en: It puts scattered blocks back in sequence.
      why:
        de: Ein Scrub prüft und repariert, verschiebt aber keine Blöcke.
        en: A scrub verifies and repairs, but does not move any blocks.
    - de: Er berechnet die Prüfsummen neuer Dateien.
      en: It calculates the checksums of newly added files.
      why:
        de: Prüfsummen entstehen schon beim Schreiben, der Scrub vergleicht nur.
        en: Checksums are calculated when data is written, and a scrub only compares them.
    - de: Er gibt den Platz gelöschter Dateien frei.
      en: It frees the space of deleted files.
      why:
        de: Ein Scrub prüft nur. Gelöschte Blöcke gibt ZFS auch ohne ihn frei.
        en: A scrub only verifies. ZFS frees deleted blocks without it.

- id: M5-Q19
  type: single
  level: analyse
  lesson: L5.3
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#zfs-send-überträgt-nur-die-differenz'
    en: '#zfs-send-transfers-only-the-difference'
  question:
    de: Sie senden jeden Tag mit `zfs send` die Differenz in einen zweiten Pool. Beim Aufräumen löscht jemand im ersten Pool alle Snapshots, sodass vom zuletzt gesendeten Stand nichts übrig bleibt. Was bedeutet das für die nächste Übertragung?
    en: Every day, you transfer the difference to a second pool with `zfs send`. While tidying up, someone destroys all snapshots in the first pool, leaving no record of the state last sent. What does this mean for the next transfer?
  options:
    - de: Sie müssen alles neu senden.
      en: You have to send everything again.
      right: true
      why:
        de: Um nur die Differenz zu senden, braucht ZFS einen Snapshot, den beide Pools haben.
        en: To send only the difference, ZFS needs a snapshot that both pools have.
    - de: Sie legen einen Snapshot mit dem alten Namen neu an.
      en: You recreate a snapshot under the old name.
      why:
        de: Der neue Snapshot hält den heutigen Stand fest. Der alte Name macht ihn nicht zum alten Snapshot.
        en: The new snapshot holds today’s state. The old name does not make it the old snapshot.
    - de: Sie zwingen das Ziel, die Differenz anzunehmen.
      en: You force the target to accept the difference.
      why:
        de: Ohne den vorigen Snapshot kann ZFS gar keine Differenz bilden, die sich erzwingen ließe.
        en: Without the previous snapshot, ZFS cannot work out a difference in the first place.
    - de: ZFS findet die Differenz durch einen Vergleich.
      en: ZFS finds the difference by comparing both pools.
      why:
        de: ZFS vergleicht nie Inhalte mit dem Ziel, sondern geht immer vom vorigen Snapshot aus.
        en: ZFS never compares content with the target. It always starts from the previous snapshot.

- id: M5-Q20
  type: single
  level: remember
  lesson: L5.4
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#kompression-an-deduplizierung-aus'
    en: '#leave-compression-on-and-deduplication-off'
  question:
    de: Sie schalten auf einem gut gefüllten Dataset die Kompression ein. Was geschieht mit den Daten?
    en: You turn on compression for a dataset that already holds a lot of data. What happens to the data?
  options:
    - de: Nur neu geschriebene Blöcke werden komprimiert.
      en: Only newly written blocks are compressed.
      right: true
      why:
        de: Die Eigenschaft wirkt beim Schreiben, vorhandene Blöcke bleiben unverändert.
        en: The property takes effect on writing, so existing blocks stay as they are.
    - de: Der nächste Scrub komprimiert die vorhandenen Blöcke.
      en: The next scrub compresses the existing blocks.
      why:
        de: Ein Scrub schreibt nur defekte Kopien neu, und zwar unverändert.
        en: A scrub rewrites only bad copies, and does not change their content.
    - de: ZFS komprimiert alles im Hintergrund.
      en: ZFS compresses it all in the background.
      why:
        de: ZFS schreibt vorhandene Blöcke nie von sich aus in anderer Form.
        en: ZFS never rewrites existing blocks in another form by itself.
    - de: Jeder Block wird beim nächsten Lesen komprimiert.
      en: Each block is compressed when next read.
      why:
        de: Lesen verändert die Blöcke auf der Disk nicht.
        en: Reading does not change the blocks on disk.

- id: M5-Q21
  type: single
  level: understand
  lesson: L5.5
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#aus-vdevs-wird-ein-pool'
    en: '#vdevs-make-a-pool'
  question:
    de: Ihr Pool besteht aus drei Mirrors mit je zwei Disks. In einem davon fallen beide Disks aus. Was geschieht?
    en: Your pool consists of three mirrors with two disks each. Both disks of one mirror fail. What happens?
  options:
    - de: Der ganze Pool ist verloren.
      en: The whole pool is lost.
      right: true
      why:
        de: ZFS verteilt die Daten auf alle vdevs, und kein vdev kann für ein anderes einspringen.
        en: ZFS spreads the data over all vdevs, and no vdev can stand in for another.
    - de: Die beiden anderen Mirrors übernehmen.
      en: The other two mirrors take over.
      why:
        de: Sie enthalten andere Blöcke. Die zweite Kopie eines Blocks liegt immer im selben Mirror.
        en: They hold different blocks. The second copy of a block is always in the same mirror.
    - de: Ein Drittel der VMs fällt aus.
      en: A third of the VMs stop.
      why:
        de: Eine VM gehört zu keinem bestimmten Mirror. Ihre Blöcke sind über alle verteilt.
        en: A VM does not belong to one mirror. Its blocks are spread over all of them.
    - de: ZFS errechnet die Daten aus der Parität.
      en: ZFS rebuilds the data from parity.
      why:
        de: Parität gibt es nur innerhalb eines RAIDZ, nie zwischen verschiedenen vdevs.
        en: Parity exists only within a RAIDZ, and never between different vdevs.

- id: M5-Q22
  type: single
  level: understand
  lesson: L5.5
  source:
    title: 'Proxmox VE Administration Guide: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#die-disk-einer-vm-ist-ein-zvol'
    en: '#a-vms-disk-is-a-zvol'
  question:
    de: Ein Kollege sucht auf dem ZFS-Pool die VMDK-Datei einer VM und findet keine. Was entspricht ihr dort?
    en: A colleague looks for a VM’s VMDK file on the ZFS pool and cannot find one. What takes its place there?
  options:
    - de: Ein Zvol
      en: A zvol
      right: true
      why:
        de: ZFS stellt die virtuelle Disk direkt aus dem Pool bereit, ohne eine Datei dafür anzulegen.
        en: ZFS provides the virtual disk directly from the pool, without creating a file for it.
    - de: Ein vdev
      en: A vdev
      why:
        de: Ein vdev ist eine Gruppe physischer Disks und liegt unter dem Pool.
        en: A vdev is a group of physical disks, and it lies underneath the pool.
    - de: Ein Mirror
      en: A mirror
      why:
        de: Ein Mirror besteht aus physischen Disks, die sich alle VMs teilen.
        en: A mirror consists of physical disks, which all VMs share.
    - de: Ein eigener Pool
      en: A pool of its own
      why:
        de: Der Pool entspricht dem Datastore und enthält die Disks vieler VMs.
        en: The pool corresponds to the datastore, and it holds the disks of many VMs.

- id: M5-Q23
  type: numeric
  level: apply
  lesson: L5.5
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#aus-vdevs-wird-ein-pool'
    en: '#vdevs-make-a-pool'
  question:
    de: Sie bauen einen Pool aus sechs Disks mit je 4 TB, und jedes vdev ist ein Mirror aus zwei Disks. Wie viele TB Platz bietet der Pool ungefähr?
    en: You build a pool from six disks of 4 TB each, and every vdev is a mirror of two disks. About how many TB of space does the pool offer?
  answer: { value: 12, unit: TB, tolerance: 0.5 }
  why:
    de: 'Jeder Mirror fasst so viel wie eine Disk, und der Pool addiert seine drei vdevs: 3 · 4 TB = 12 TB.'
    en: 'Each mirror holds as much as one disk, and the pool adds up its three vdevs: 3 · 4 TB = 12 TB.'
  errors:
    - value: 24
      why:
        de: Das ist die Summe aller Disks. Ein Mirror speichert aber jeden Block doppelt.
        en: That is the total of all disks, but a mirror stores every block twice.
    - value: 4
      why:
        de: Das ist ein einzelner Mirror. Der Pool verteilt seine Daten auf die vdevs und kopiert sie nicht zwischen ihnen.
        en: That is one mirror. The pool spreads its data over the vdevs, and does not copy it between them.
    - value: 20
      why:
        de: Das wäre ein RAIDZ mit einfacher Parität. Bei Mirrors enthält die Hälfte der Disks Kopien.
        en: That would be one RAIDZ with a single parity. In mirrors, half of the disks hold copies.

- id: M5-Q24
  type: single
  level: understand
  lesson: L5.5
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#die-vorteile-gegenüber-einem-raid-controller'
    en: '#what-you-gain-over-a-raid-controller'
  question:
    de: Ein Server geht kaputt, doch die Disks seines ZFS-Pools sind intakt. Sie bauen sie in einen anderen Server mit Proxmox VE ein. Was brauchen Sie noch, um an die Daten zu kommen?
    en: A server dies, but the disks of its ZFS pool are intact. You move them to another server that runs Proxmox VE. What else do you need to get at the data?
  options:
    - de: Direkten Zugriff auf jede Disk
      en: Direct access to each disk
      right: true
      why:
        de: Jeder Server mit ZFS kann den Pool lesen, solange er die Disks selbst sieht.
        en: Any server with ZFS can read the pool, as long as it sees the disks themselves.
    - de: Einen Controller desselben Modells
      en: A disk controller of the same model
      why:
        de: Ein Hardware-RAID hängt an seinem Controller. ZFS braucht dagegen keine besondere Hardware.
        en: A hardware RAID depends on its controller, but ZFS needs no special hardware.
    - de: Die alte Reihenfolge der Disks
      en: The old order of the disks
      why:
        de: ZFS erkennt die Disks an ihrem Inhalt, gleich in welchem Schacht sie stecken.
        en: ZFS recognises the disks by their content, whichever slots they are in.
    - de: Ein Backup des Pool-Aufbaus
      en: A backup of the pool’s layout
      why:
        de: ZFS hält auf den Disks selbst fest, welche vdevs und Datasets der Pool hat.
        en: ZFS records on the disks themselves which vdevs and datasets the pool has.

- id: M5-Q25
  type: single
  level: apply
  lesson: L5.4
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#ein-wachsendes-dataset-mit-einer-quota-begrenzen'
    en: '#limit-a-growing-dataset-with-a-quota'
  question:
    de: In Ihrem Pool liegen die VMs und ein Dataset für Logs, die manchmal sehr schnell wachsen. Wie stellen Sie sicher, dass die Logs den VMs nie den Platz wegnehmen?
    en: Your pool holds the VMs and a dataset for logs, which sometimes grow very quickly. How do you make sure that the logs never take the space that the VMs need?
  options:
    - de: Sie setzen eine Quota auf das Dataset der Logs.
      en: You set a quota on the dataset for the logs.
      right: true
      why:
        de: Die Logs enden dann an ihrer Quota, und der Rest des Pools bleibt frei.
        en: The logs then stop at their quota, and the rest of the pool stays free.
    - de: Sie setzen eine Quota auf jede VM-Disk.
      en: You set a quota on each VM’s disk.
      why:
        de: Eine Quota ist eine Obergrenze und hält keinen Platz frei. Die Logs könnten den Pool weiterhin füllen.
        en: A quota is an upper limit and keeps no space free, so the logs could still fill the pool.
    - de: Sie schalten für die Logs die Kompression ein.
      en: You turn on compression for the logs.
      why:
        de: Komprimierte Logs wachsen langsamer, haben aber weiterhin keine Grenze.
        en: Compressed logs grow more slowly, but they still have no limit.
    - de: Gar nicht, denn ein Dataset hat eine feste Größe.
      en: You need not act, since a dataset has a fixed size.
      why:
        de: Ein selbst angelegtes Dataset kann den ganzen freien Platz des Pools belegen.
        en: A dataset that you create yourself can take all the free space in the pool.
