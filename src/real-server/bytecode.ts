/** Finds the places for breakpoints in the bytecode of a Java method. */

const TABLE_SWITCH = 0xaa;
const LOOKUP_SWITCH = 0xab;
const FIRST_RETURN = 0xac;
const LAST_RETURN = 0xb1;
/** getstatic, invokevirtual, and checkcast, which `queue.poll(time, TimeUnit.MILLISECONDS)` compiles to. */
const POLL_OPCODES = [0xb2, 0xb6, 0xc0];
const WIDE = 0xc4;
const INCREMENT = 0x84;

/** Ranges of opcodes that have operands, with the length of the whole instruction (JVM specification, chapter 6). */
const INSTRUCTION_LENGTHS: readonly (readonly [first: number, last: number, bytes: number])[] = [
  [0x10, 0x10, 2], // bipush
  [0x11, 0x11, 3], // sipush
  [0x12, 0x12, 2], // ldc
  [0x13, 0x14, 3], // ldc_w, ldc2_w
  [0x15, 0x19, 2], // loads
  [0x36, 0x3a, 2], // stores
  [INCREMENT, INCREMENT, 3],
  [0x99, 0xa8, 3], // branches
  [0xa9, 0xa9, 2], // ret
  [0xb2, 0xb8, 3], // fields and calls
  [0xb9, 0xba, 5], // invokeinterface, invokedynamic
  [0xbb, 0xbb, 3], // new
  [0xbc, 0xbc, 2], // newarray
  [0xbd, 0xbd, 3], // anewarray
  [0xc0, 0xc1, 3], // checkcast, instanceof
  [0xc5, 0xc5, 4], // multianewarray
  [0xc6, 0xc7, 3], // ifnull, ifnonnull
  [0xc8, 0xc9, 5], // goto_w, jsr_w
];

/** Returns the offset of each return instruction. A method's last instruction may be a throw instead. */
export function findReturnOffsets(code: Buffer): number[] {
  return instructionOffsets(code).filter(
    (at) => code.readUInt8(at) >= FIRST_RETURN && code.readUInt8(at) <= LAST_RETURN,
  );
}

/** Returns the offset of each timed poll of a queue. */
export function findQueuePollOffsets(code: Buffer): number[] {
  return instructionOffsets(code).filter((_, i, offsets) =>
    POLL_OPCODES.every((opcode, ahead) => code[offsets[i + ahead] ?? -1] === opcode),
  );
}

function instructionOffsets(code: Buffer): number[] {
  const offsets: number[] = [];
  for (let at = 0; at < code.length; at = instructionEnd(code, at)) offsets.push(at);
  return offsets;
}

function instructionEnd(code: Buffer, at: number): number {
  const opcode = code.readUInt8(at);
  // A switch's operands start at the next multiple of four, with the default target.
  const table = ((at + 4) & ~3) + 4;
  if (opcode === TABLE_SWITCH) return table + 8 + 4 * (code.readInt32BE(table + 4) - code.readInt32BE(table) + 1);
  if (opcode === LOOKUP_SWITCH) return table + 4 + 8 * code.readInt32BE(table);
  if (opcode === WIDE) return at + (code[at + 1] === INCREMENT ? 6 : 4);
  return at + (INSTRUCTION_LENGTHS.find(([first, last]) => opcode >= first && opcode <= last)?.[2] ?? 1);
}
