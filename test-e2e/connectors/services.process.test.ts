/** One file, so that the cases share their imports, their certificates and their worker. */
import './http-cases.ts';
import './kafka-cases.ts';
import './mqtt-cases.ts';
import './redis-cases.ts';
import './s3-cases.ts';
