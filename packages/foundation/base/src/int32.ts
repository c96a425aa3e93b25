/** The largest signed integer of 32 bits, which bounds most numbers of the Kafka protocol. */
export const INT32_MAX: number = 2 ** 31 - 1;
