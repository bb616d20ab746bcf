- id: M4-Q1
  revision: 2
  type: single
  level: understand
  lesson: L4.1
  source:
    title: Bairavasundaram et al., An Analysis of Data Corruption in the Storage Stack, FAST ’08
    url: https://www.usenix.org/legacy/events/fast08/tech/full_papers/bairavasundaram/bairavasundaram_html/index.html
  read:
    de: '#silent-data-corruption'
    en: '#silent-data-corruption'
  question:
    de: Ein Prüflauf findet auf einem RAID-1 zwei verschiedene Kopien eines Blocks. Keine Disk meldet einen Fehler. Wie erkennt ein gewöhnlicher RAID-Controller die richtige Kopie?
    en: A check of a RAID-1 finds two different copies of a block. Neither disk reports an error. How does an ordinary RAID controller identify the correct copy?
  options:
    - de: Das kann er nicht.
      en: It cannot tell.
      right: true
      why:
        de: Der Controller hat nichts, woran er die Kopien prüfen könnte. Eine Reparatur kann deshalb die gute überschreiben.
        en: The controller has nothing to test the copies against, so a repair may overwrite the good one.
    - de: Er nimmt die zuletzt geschriebene.
      en: It takes the more recent one.
      why:
        de: Blöcke tragen keinen Zeitstempel, den das RAID vergleichen könnte.
        en: Blocks carry no timestamp that the RAID could compare.
    - de: Er rechnet die Parität nach.
      en: It checks the parity.
      why:
        de: Ein RAID-1 speichert nur Kopien und keine Parität.
        en: RAID-1 stores only copies and has no parity.
    - de: Er fragt das Dateisystem.
      en: It asks the file system.
      why:
        de: Das Dateisystem sieht nur ein Gerät und weiß nichts von zwei Kopien.
        en: The file system sees a single device and knows nothing of two copies.

- id: M4-Q2
  revision: 2
  type: numeric
  level: apply
  template: xor-parity
  lesson: L4.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#echte-arrays-berechnen-die-parität-mit-xor'
    en: '#real-arrays-calculate-the-parity-with-xor'
  question:
    de: Ein Stripe eines RAID-5 enthält die Datenblöcke D₁ = {d1}, D₂ = {d2} und D₃ = {d3}, jeweils binär und dezimal. Welche Parität schreibt der Controller, als Dezimalzahl?
    en: A RAID-5 stripe holds the data blocks D₁ = {d1}, D₂ = {d2} and D₃ = {d3}, in binary and decimal. Which parity does the controller write, as a decimal number?
  answer: { value: '{answer}', tolerance: 0 }
  why:
    de: XOR setzt jede Stelle auf 1, an der eine ungerade Zahl von Einsen steht. Das ergibt {p}.
    en: XOR sets each position to 1 where there is an odd number of ones, which gives {p}.
  errors:
    - value: '{slip}'
      why:
        de: Das ist nur D₁ XOR D₂. Verknüpfen Sie das Ergebnis noch mit D₃.
        en: That is only D₁ XOR D₂. Combine the result with D₃ as well.

- id: M4-Q3
  revision: 2
  type: numeric
  level: analyse
  topics: [xor-rebuild]
  template: write-hole
  lesson: L4.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#das-write-hole-hinterlässt-eine-veraltete-parität'
    en: '#the-write-hole-leaves-the-parity-out-of-date'
  question:
    de: Ein Stripe enthält D₁ = {d1}, D₂ = {d2}, D₃ = {d3} und P = {p}. D₁ wird zu {changed}, doch vor dem Schreiben der Parität fällt der Strom aus. Dann fällt die Disk mit D₂ aus. Welchen Wert berechnet der Rebuild für D₂, als Dezimalzahl?
    en: A stripe holds D₁ = {d1}, D₂ = {d2}, D₃ = {d3} and P = {p}. D₁ changes to {changed}, but the power fails before the parity is written. Then the disk with D₂ dies. Which value does the rebuild calculate for D₂, as a decimal number?
  answer: { value: '{answer}', tolerance: 0 }
  why:
    de: Das neue D₁ XOR D₃ XOR die alte Parität ergibt {result}. D₂ ist damit falsch, obwohl niemand es geändert hat.
    en: The new D₁ XOR D₃ XOR the old parity gives {result}. D₂ is now wrong, although nobody changed it.
  errors:
    - value: '{slip}'
      why:
        de: Das war der richtige Inhalt. Mit der veralteten Parität kommt er nicht mehr heraus.
        en: That was the correct content, but the stale parity no longer produces it.

- id: M4-Q4
  revision: 2
  type: multiple
  level: understand
  lesson: L4.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#das-write-hole-hinterlässt-eine-veraltete-parität'
    en: '#the-write-hole-leaves-the-parity-out-of-date'
  question:
    de: Sie wollen das Write Hole Ihres RAID-5 schließen. Welche Maßnahmen leisten das?
    en: You want to close the write hole in your RAID-5. Which measures achieve that?
  options:
    - de: Ein Controller-Cache mit Batterie oder Flash
      en: A controller cache backed by battery or flash
      right: true
      why:
        de: Der Controller holt unterbrochene Schreibvorgänge nach dem Einschalten nach.
        en: The controller completes interrupted writes when the power returns.
    - de: Ein Journal für das Software-RAID
      en: A journal for the software RAID
      right: true
      why:
        de: Daten und Parität stehen erst im Journal und lassen sich von dort wiederholen.
        en: Data and parity go to the journal first and can be replayed from there.
    - de: Der Wechsel auf RAIDZ
      en: Switching to RAIDZ
      right: true
      why:
        de: RAIDZ schreibt ganze Stripes an freie Stellen und ändert nie einen bestehenden.
        en: RAIDZ writes whole stripes to free space and never modifies an existing one.
    - de: Der Wechsel auf RAID-6
      en: Switching to RAID-6
      why:
        de: Auch dort werden Daten und Parität getrennt geschrieben und können auseinanderlaufen.
        en: It also writes data and parity separately, so they can still get out of step.
    - de: Ein Dateisystem mit Journal
      en: A journalling file system
      why:
        de: Sein Journal kennt weder die Parität noch die Nachbarblöcke im Stripe.
        en: Its journal knows nothing about the parity or the other blocks in the stripe.

- id: M4-Q8
  revision: 2
  type: single
  level: analyse
  lesson: L4.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#lesefehler-während-des-rebuilds'
    en: '#a-read-error-during-the-rebuild'
  question:
    de: Laut einem Online-Rechner scheitert der Rebuild Ihres RAID-5 fast sicher an einem Lesefehler. Ihre monatlichen Prüfläufe lesen ebenso viel und finden nie einen. Wie passt das zusammen?
    en: An online calculator says that your RAID-5 rebuild will almost certainly hit a read error. Your monthly checks read just as much and never find one. How do you explain this?
  options:
    - de: Der Rechner nimmt den schlechtesten Fall laut Datenblatt an.
      en: The calculator uses the data sheet’s worst case.
      right: true
      why:
        de: Er rechnet mit der Fehlerrate aus dem Datenblatt, und echte Disks sind viel besser.
        en: It uses the error rate from the data sheet, and real disks do much better.
    - de: Lesefehler entstehen erst im Rebuild.
      en: Read errors arise only in a rebuild.
      why:
        de: Ein Prüflauf liest dieselben Sektoren und träfe auf dieselben Fehler.
        en: A check reads the same sectors and would hit the same errors.
    - de: Solche Lesefehler sind still und bleiben unbemerkt.
      en: These read errors are silent and go unnoticed.
      why:
        de: Die Rate im Datenblatt zählt gerade die Fehler, die die Disk meldet.
        en: The rate in the data sheet counts exactly those errors that the disk reports.
    - de: Ein Prüflauf liest nur die Paritätsblöcke.
      en: A check reads only the parity blocks.
      why:
        de: Um die Parität zu prüfen, muss er auch alle Daten lesen.
        en: To verify the parity, it has to read all the data as well.

- id: M4-Q9
  revision: 3
  type: single
  level: understand
  lesson: L4.4
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#einen-hba-statt-eines-raid-controllers-verwenden'
    en: '#use-an-hba-instead-of-a-raid-controller'
  question:
    de: Ihr ZFS-Pool liegt auf dem RAID-1 eines Hardware-Controllers. Beim Lesen liefert der Controller einen verfälschten Block von einer Disk, die andere hat eine gute Kopie. Was bekommt die Anwendung?
    en: Your ZFS pool sits on the RAID-1 of a hardware controller. On a read, the controller delivers a corrupt block from one disk, while the other disk has a good copy. What does the application get?
  options:
    - de: Einen Lesefehler von ZFS
      en: A read error from ZFS
      right: true
      why:
        de: Die Prüfsumme verrät den Schaden, doch ZFS sieht nur eine Disk und kann die andere Kopie nicht anfordern.
        en: The checksum reveals the damage, but ZFS sees only one disk and cannot ask for the other copy.
    - de: Den verfälschten Block
      en: The corrupt block
      why:
        de: ZFS prüft jeden Block, auch hinter einem RAID-Controller, und gibt keinen falschen weiter.
        en: ZFS verifies every block, even behind a RAID controller, and does not pass on a wrong one.
    - de: Die gute Kopie, von ZFS geholt
      en: The good copy, fetched by ZFS
      why:
        de: Das könnte ZFS mit einem HBA. Der Controller verbirgt aber die zweite Disk.
        en: ZFS could do that with an HBA, but the controller hides the second disk from it.
    - de: Die gute Kopie, vom Controller geholt
      en: The good copy, fetched by the controller
      why:
        de: Die Disk hat Erfolg gemeldet, der Controller hat also keinen Anlass, die andere zu lesen.
        en: The disk reported success, so the controller has no reason to read the other one.

- id: M4-Q10
  revision: 3
  type: single
  level: apply
  lesson: L4.4
  source:
    title: 'Proxmox VE: ZFS on Linux'
    url: https://pve.proxmox.com/wiki/ZFS_on_Linux
  read:
    de: '#einen-hba-statt-eines-raid-controllers-verwenden'
    en: '#use-an-hba-instead-of-a-raid-controller'
  question:
    de: Ihr neuer Server hat einen RAID-Controller und zwei SSDs, auf denen ein redundanter ZFS-Pool liegen soll. Wie richten Sie den Controller ein?
    en: Your new server has a RAID controller and two SSDs, which are to hold a redundant ZFS pool. How do you configure the controller?
  options:
    - de: Im IT-Modus, mit dem Mirror in ZFS
      en: In IT mode, with the mirror in ZFS
      right: true
      why:
        de: Im IT- oder HBA-Modus sieht ZFS jede Disk direkt und kann einen Fehler aus der anderen reparieren.
        en: In IT or HBA mode, ZFS sees each disk directly and can repair an error from the other one.
    - de: Als RAID-1, mit ZFS darauf
      en: As a RAID-1, with ZFS on top
      why:
        de: ZFS sieht dann nur eine Disk. Es erkennt Fehler, erreicht aber die zweite Kopie nicht.
        en: ZFS then sees only one disk. It detects errors, but cannot reach the second copy.
    - de: Als ein RAID-0 je SSD, mit dem Mirror in ZFS
      en: As one RAID-0 per SSD, with the mirror in ZFS
      why:
        de: Der Controller und sein Cache sitzen dann weiterhin zwischen ZFS und den Disks.
        en: The controller and its cache then still sit between ZFS and the disks.
    - de: Beliebig, da ZFS ihn ohnehin umgeht
      en: In any mode, since ZFS bypasses it
      why:
        de: ZFS sieht nur, was der Controller ihm zeigt, und kann ihn nicht umgehen.
        en: ZFS sees only what the controller shows it, and cannot bypass it.

- id: M4-Q11
  type: numeric
  level: apply
  topics: [xor-rebuild]
  template: xor-rebuild
  lesson: L4.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#echte-arrays-berechnen-die-parität-mit-xor'
    en: '#real-arrays-calculate-the-parity-with-xor'
  question:
    de: In einem RAID-5 ist die Disk mit D₂ ausgefallen. Lesbar sind noch D₁ = {d1}, D₃ = {d3} und die XOR-Parität P = {p}. Welchen Wert hatte D₂, als Dezimalzahl?
    en: In a RAID-5, the disk with D₂ has failed. You can still read D₁ = {d1}, D₃ = {d3} and the XOR parity P = {p}. What was the value of D₂, as a decimal number?
  answer: { value: '{answer}', tolerance: 0 }
  why:
    de: 'Jeder Block ist das XOR der drei anderen: D₁ XOR D₃ XOR P = {d2}.'
    en: 'Each block is the XOR of the other three: D₁ XOR D₃ XOR P = {d2}.'
  errors:
    - value: '{slip}'
      why:
        de: Das ist nur D₁ XOR D₃. Die Parität gehört mit in die Rechnung.
        en: That is only D₁ XOR D₃. You need to include the parity as well.

- id: M4-Q12
  type: numeric
  level: apply
  template: resilver-time
  lesson: L4.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-resilver-in-zfs-liest-weniger-und-verliert-weniger-daten'
    en: '#a-zfs-resilver-reads-less-and-loses-less'
  question:
    de: Sie tauschen eine Disk mit {size} TB in einem ZFS-Mirror, der zu {used} % belegt ist. Wie viele Stunden dauert der Resilver mindestens bei {rate} MB/s?
    en: You replace a disk of {size} TB in a ZFS mirror that is {used} % full. At {rate} MB/s, how many hours does the resilver take at least?
  answer: { value: '{answer}', unit: h, tolerance: 0.2 }
  why:
    de: 'ZFS kopiert nur belegte Blöcke: {data} TB / {rate} MB/s ≈ {answer} h.'
    en: 'ZFS copies only allocated blocks: {data} TB / {rate} MB/s ≈ {answer} h.'
  errors:
    - value: '{slip}'
      why:
        de: So lange braucht ein klassisches RAID, das auch den freien Platz kopiert.
        en: That is how long a classic RAID takes, because it copies the free space too.

- id: M4-Q13
  type: single
  level: understand
  lesson: L4.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-resilver-in-zfs-liest-weniger-und-verliert-weniger-daten'
    en: '#a-zfs-resilver-reads-less-and-loses-less'
  question:
    de: Beim Resilver eines RAIDZ1 ist auf einer der übrigen Disks ein Sektor mit Dateidaten unlesbar. Was ist die Folge?
    en: While a RAIDZ1 is resilvering, a sector with file data on one of the remaining disks is unreadable. What is the result?
  options:
    - de: Eine einzelne Datei ist beschädigt.
      en: A single file is damaged.
      right: true
      why:
        de: ZFS weiß, zu welcher Datei der Block gehört. Der Rest des Pools wird wiederhergestellt.
        en: ZFS knows which file the block belongs to, and resilvers the rest of the pool.
    - de: Die zweite Disk wird ausgeworfen, der Pool ist verloren.
      en: The second disk is dropped and the pool is lost.
      why:
        de: So kann ein klassischer Controller reagieren, der die Dateien nicht kennt.
        en: A classic controller may react like that, because it knows nothing about files.
    - de: ZFS berechnet den Sektor aus der Parität.
      en: ZFS recalculates the sector from parity.
      why:
        de: Die einzige Parität wird schon für die fehlende Disk gebraucht.
        en: The only parity is already needed for the missing disk.
    - de: ZFS berechnet den Sektor aus der Prüfsumme.
      en: ZFS rebuilds it from the checksum.
      why:
        de: Eine Prüfsumme erkennt falsche Daten, enthält sie aber nicht.
        en: A checksum detects wrong data, but does not contain the data.

- id: M4-Q14
  type: single
  level: analyse
  lesson: L4.1
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#das-write-hole-bei-raid-5'
    en: '#the-raid-5-write-hole'
  question:
    de: Nach einem Stromausfall passt an einer Stelle Ihres RAID-5 die Parität nicht mehr zu den Daten. Alle Disks sind intakt. Wann entstehen daraus falsche Daten?
    en: After a power cut, the parity in one place on your RAID-5 no longer matches the data. All disks are healthy. When does this turn into wrong data?
  options:
    - de: Wenn eine Disk ausfällt, bevor die Parität wieder korrigiert ist
      en: When a disk fails before the parity is corrected
      right: true
      why:
        de: Erst dann wird mit der veralteten Parität ein fehlender Block berechnet.
        en: Only then is the stale parity used to calculate a missing block.
    - de: Wenn eine Anwendung diese Daten das nächste Mal liest
      en: When an application next reads that data
      why:
        de: Solange alle Disks laufen, wird die Parität beim Lesen nicht benutzt.
        en: As long as all disks work, reads do not use the parity.
    - de: Wenn sich das Dateisystem nach dem Neustart selbst repariert
      en: When the file system recovers after the restart
      why:
        de: Das Dateisystem kennt die Parität nicht und berechnet auch keine Blöcke daraus.
        en: The file system knows nothing of the parity and calculates no blocks from it.
    - de: Wenn der Controller die Parität neu berechnet
      en: When the controller recalculates the parity
      why:
        de: Genau das behebt das Problem, denn danach passt die Parität wieder.
        en: That is what fixes the problem, because the parity matches again afterwards.

- id: M4-Q15
  type: single
  level: remember
  lesson: L4.1
  source:
    title: Bairavasundaram et al., An Analysis of Data Corruption in the Storage Stack, FAST ’08
    url: https://www.usenix.org/legacy/events/fast08/tech/full_papers/bairavasundaram/bairavasundaram_html/index.html
  read:
    de: '#silent-data-corruption'
    en: '#silent-data-corruption'
  question:
    de: Ein Kollege warnt Sie vor Silent Data Corruption. Welches Ereignis meint er?
    en: A colleague warns you about silent data corruption. Which event does he mean?
  options:
    - de: Eine Disk liefert falsche Daten und meldet Erfolg.
      en: A disk returns wrong data and reports success.
      right: true
      why:
        de: Weil niemand einen Fehler meldet, reicht das RAID die falschen Daten weiter.
        en: Because nothing reports an error, the RAID passes the wrong data on.
    - de: Eine Disk meldet einen unlesbaren Sektor.
      en: A disk reports an unreadable sector.
      why:
        de: Das ist ein gemeldeter Fehler, den ein RAID aus der Redundanz behebt.
        en: That is a reported error, which RAID repairs from its redundancy.
    - de: Eine Disk fällt aus, ohne dass eine Mail verschickt wird.
      en: A disk fails without anyone getting an email.
      why:
        de: Das RAID kennt diesen Ausfall und liefert weiterhin richtige Daten.
        en: The RAID knows about this failure and still returns correct data.
    - de: Eine Disk korrigiert einen schwachen Sektor selbst.
      en: A disk corrects a weak sector without telling you.
      why:
        de: Die gelieferten Daten sind dann richtig, es ist nichts verfälscht.
        en: The data it returns is then correct, so nothing is corrupt.

- id: M4-Q16
  type: multiple
  level: understand
  lesson: L4.2
  source:
    title: 'OpenZFS: Man Pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#lesefehler-während-des-rebuilds'
    en: '#a-read-error-during-the-rebuild'
  question:
    de: Sie planen einen Pool aus großen Disks und sorgen sich um Lesefehler beim Ersetzen einer Disk. Was senkt das Risiko eines Datenverlusts?
    en: You are planning a pool of large disks and worry about read errors while a disk is being replaced. What lowers the risk of data loss?
  options:
    - de: Doppelte statt einfacher Parität
      en: Double parity instead of single
      right: true
      why:
        de: Nach einem Ausfall bleibt eine Parität übrig, die einen Lesefehler ausgleicht.
        en: After one failure, one parity remains to make up for a read error.
    - de: Regelmäßige Scrubs
      en: Regular scrubs
      right: true
      why:
        de: Sie finden und beheben unlesbare Sektoren, solange es noch Redundanz gibt.
        en: They find and repair unreadable sectors while there is still redundancy.
    - de: Mehr Disks im selben RAIDZ1
      en: More disks in the same RAIDZ1
      why:
        de: Der Resilver muss dann noch mehr Disks fehlerfrei lesen.
        en: The resilver then has to read even more disks without an error.
    - de: Ein größerer Lesecache
      en: A larger read cache
      why:
        de: Die Daten müssen trotzdem von den übrigen Disks gelesen werden.
        en: The data still has to be read from the remaining disks.

- id: M4-Q17
  type: single
  level: understand
  lesson: L4.4
  source:
    title: 'OpenZFS: Hardware'
    url: https://openzfs.github.io/openzfs-docs/Performance%20and%20Tuning/Hardware.html
  read:
    de: '#ssds-mit-power-loss-protection-auswählen'
    en: '#choose-ssds-with-power-loss-protection'
  question:
    de: Zwei SSDs kopieren große Dateien gleich schnell. Eine Datenbank, die auf das sichere Speichern jeder Änderung wartet, läuft auf einer davon aber um ein Vielfaches schneller. Was hat diese SSD vermutlich?
    en: Two SSDs copy large files equally fast. Yet a database that waits for each write to be stored safely runs many times faster on one of them. What does that SSD most likely have?
  options:
    - de: Kondensatoren, die den Cache versorgen
      en: Capacitors that power its cache
      right: true
      why:
        de: Ihre Kondensatoren retten den Cache bei einem Stromausfall. Deshalb darf sie jeden Schreibvorgang sofort bestätigen.
        en: Its capacitors save the cache in a power cut, so it can confirm each write at once.
    - de: Flash-Speicher mit höherer Haltbarkeit
      en: Flash memory with higher endurance
      why:
        de: Die Haltbarkeit sagt, wie viel Sie bis zum Verschleiß schreiben können, und nicht, wie schnell.
        en: The endurance says how much you can write before the SSD wears out, and not how fast.
    - de: Einen größeren Schreibcache
      en: A larger write cache
      why:
        de: In einem ungeschützten Cache sind Daten noch nicht sicher. Die Datenbank wartet also weiter auf den Flash-Speicher.
        en: Data in an unprotected cache is not safe yet, so the database still waits for the flash memory.
    - de: Eine schnellere Anbindung
      en: A faster connection to the server
      why:
        de: Die Datenbank wartet auf den Flash-Speicher, und das verkürzt auch eine schnellere Anbindung nicht.
        en: The database is waiting for the flash memory, and a faster connection does not shorten that.

- id: M4-Q18
  type: numeric
  level: apply
  lesson: L4.4
  source:
    title: 'OpenZFS: Hardware'
    url: https://openzfs.github.io/openzfs-docs/Performance%20and%20Tuning/Hardware.html
  read:
    de: '#ssds-mit-power-loss-protection-auswählen'
    en: '#choose-ssds-with-power-loss-protection'
  question:
    de: Sie kaufen zwei SSDs mit je 2 TB für einen Mirror. Samt eigenem Mehraufwand wird ZFS täglich 6 TB an Änderungen in diesem Pool speichern. Für wie viele Drive Writes per Day (DWPD) müssen die SSDs ausgelegt sein?
    en: You are buying two SSDs of 2 TB each for a mirror. Including its own overhead, ZFS will store 6 TB of changes a day in this pool. How many drive writes per day (DWPD) must the SSDs be rated for?
  answer: { value: 3, tolerance: 0 }
  why:
    de: Jede SSD eines Mirrors erhält die ganzen 6 TB. Ihre 2 TB werden also dreimal täglich überschrieben.
    en: Each SSD in a mirror receives all 6 TB, which overwrites its 2 TB three times a day.
  errors:
    - value: 1.5
      why:
        de: Ein Mirror teilt die Schreibvorgänge nicht auf, sondern schreibt alles auf beide Disks.
        en: A mirror does not divide the writes between its disks, but writes everything to both.
