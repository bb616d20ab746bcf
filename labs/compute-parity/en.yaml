title: Work through the write hole
intro: The lesson’s example uses a sum as its parity. Real RAID-5 uses XOR, and has the same write hole. Your stripe holds the bytes D1 = {d1}, D2 = {d2} and D3 = {d3}. The prefix 0x marks a hexadecimal number. Answer in that form or in decimal.
onHardware: A RAID controller closes the write hole with a battery-backed cache. Check the state of its battery.
steps:
  parity:
    title: Calculate the parity
    task: Write the three bytes in binary, one per row, and combine them with XOR (⊕). Each hexadecimal digit stands for four bits, with A to F for 10 to 15, so 0x5C is `0101 1100`. The Windows calculator can do this in Programmer mode; put 0x in front of its result.
    hints:
      - Count the ones in each column. An odd number of ones gives 1, and an even number gives 0.
      - "In a shell: `printf '0x%02X\\n' $(({d1} ^ {d2} ^ {d3}))`"
    questions:
      p:
        question: Which parity byte is stored on the fourth disk?
        why: "{d1} ⊕ {d2} ⊕ {d3} = {parity}."
        errors:
          sum: That is the sum. XOR treats each column separately and carries nothing over to the next.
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
    task: Combine the reconstructed D2 and the original with XOR. The result has a 1 for every bit that is wrong.
    hints:
      - "{rebuilt} ⊕ {d2}"
    questions:
      difference:
        question: What is the result of this XOR?
        why: "The old and the new D1 give the same result: {d1} ⊕ {newD1}."
        errors:
          subtracted: You have subtracted the values. Use XOR instead.
    done: Exactly the bits that changed in D1 are now wrong in D2. RAIDZ has no write hole, because it always writes a full stripe to free space.
