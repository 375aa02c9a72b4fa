// The options in `mongod --help` of MongoDB 8.3, and hidden and removed ones, in the notation of `getopt`.
export const mongodFlags = `
auth autoresync awsIamSessionToken= bind_ip= bind_ip_all clusterAuthMode= clusterIpSourceAllowlist= configExpand=
configsvr cpu dbpath= defaultSlowInProgMS= directoryperdb enableFreeMonitoring= enableMajorityReadConcern=?
extensionsSignaturePublicKeyPath= fastsync filePermissions= fork freeMonitoringTag= f|config= grpcPort=
grpcServerMaxThreads= httpinterface h|help ipv6 journal journalCommitInterval= journalOptions= jsonp keyFile=
listenBacklog= loadExtensions= logRotate= logappend logpath= maintenanceMode= master maxConns= moveParanoia
networkMessageCompressors= noIndexBuildRetry noMoveParanoia noauth nohttpinterface nojournal noobjcheck noprealloc
noscripting notablescan nounixsocket nssize= objcheck only= oplogMinRetentionHours= oplogSize= outputConfig
pidfilepath= port= priorityPort= profile= profileFilter= proxyPort= proxyUnixSocketFileGroupId= proxyUnixSocketPrefix=
quiet quota quotaFiles= repair replIndexPrefetch= replSet= replSetName= replicaSetConfigShardMaintenanceMode rest
restore secondaryPort= serverless= serviceExecutor= setParameter= shardsvr shutdown slave slavedelay=
slowOpSampleRate= slowTaskWaitTimeProfilingMs= slowms= smallfiles source= sslAllowConnectionsWithoutCertificates
sslAllowInvalidCertificates sslAllowInvalidHostnames sslCAFile= sslCRLFile= sslClusterCAFile= sslClusterFile=
sslClusterPassword= sslDisabledProtocols= sslFIPSMode sslMode= sslOnNormalPorts sslPEMKeyFile= sslPEMKeyPassword=
sslWeakCertificateValidation storageEngine= syncdelay= sysinfo syslog syslogFacility= timeStampFormat= timeZoneInfo=
tlsAllowConnectionsWithoutCertificates tlsAllowInvalidCertificates tlsAllowInvalidHostnames tlsCAFile= tlsCRLFile=
tlsCertificateKeyFile= tlsCertificateKeyFilePassword= tlsClusterAuthX509Attributes= tlsClusterAuthX509ExtensionValue=
tlsClusterCAFile= tlsClusterFile= tlsClusterPassword= tlsDisabledProtocols= tlsFIPSMode tlsLogVersions= tlsMode=
tlsOnNormalPorts traceExceptions transitionToAuth unixSocketPrefix= upgrade validate version v|verbose=?
vv vvv vvvv vvvvv wiredTigerCacheSizeGB= wiredTigerCacheSizePct= wiredTigerCollectionBlockCompressor= wiredTigerCollectionConfigString=
wiredTigerDirectoryForIndexes wiredTigerEngineConfigString= wiredTigerIndexConfigString=
wiredTigerIndexPrefixCompression= wiredTigerJournalCompressor= wiredTigerLiveRestoreReadSizeMB=
wiredTigerLiveRestoreSource= wiredTigerLiveRestoreThreads= wiredTigerMaxCacheOverflowFileSizeGB=
wiredTigerStatisticsLogDelaySecs= wiredTigerStatisticsSetting= zstdDefaultCompressionLevel=
`
