title: Work through the write hole
intro: A stripe of a four-disk RAID-5 holds D1 = {d1}, D2 = {d2} and D3 = {d3}. Answer in hex with the prefix 0x, or in decimal.
onHardware: A RAID controller closes the write hole with a battery-backed cache. Check the state of its battery.
steps:
  parity:
    title: Calculate the parity
    task: "Combine the three bytes with XOR (⊕): write them in binary, one per row, and count the ones in each column."
    hints:
      - An odd number of ones gives 1, an even number gives 0.
      - "In a shell: `printf '0x%02X\\n' $(({d1} ^ {d2} ^ {d3}))`"
    questions:
      p:
        question: Which parity byte is stored on the fourth disk?
        why: "{d1} ⊕ {d2} ⊕ {d3} = {parity}."
        errors:
          sum: That is the sum. XOR has no carry.
    done: Now each of the four blocks can be worked out from the other three.
  crash:
    title: Rebuild after a power cut
    task: D1 changes to {newD1}. The power fails before the new parity is written. Weeks later, the disk holding D2 fails. Reconstruct D2 as the controller would.
    hints:
      - D2 = new D1 ⊕ D3 ⊕ old parity
    questions:
      rebuilt:
        question: Which value does the rebuild calculate for D2?
        why: "{newD1} ⊕ {d3} ⊕ {parity} = {rebuilt}. It should have been {d2}."
        errors:
          original: You would get that with the correct parity, but the disk still holds the old one.
          new-parity: That is the parity that was never written. Calculate D2.
    done: The rebuild reports success. Yet D2 is corrupt, although it was never modified.
  damage:
    title: Find the corrupt bits
    task: Compare the reconstructed D2 with the original, bit by bit.
    hints:
      - "{rebuilt} ⊕ {d2}"
    questions:
      difference:
        question: What is the wrong D2 ⊕ the right D2?
        why: The same as {d1} ⊕ {newD1}.
        errors:
          subtracted: That is the difference. Use XOR.
    done: These are the bits that changed in D1. ZFS has no write hole because it always writes a full stripe to free space.
