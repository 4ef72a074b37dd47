# deploy/setup.sh deploys this template as the stack shop-deploy. Delete that stack before the cluster, because the role
# uses a policy of the cluster. The images and the identity provider stay.
Description: The images of shop, and the role with which GitHub deploys them

Parameters:
  Subject:
    Description: The one repository and branch that may deploy. Empty for no role
    Type: String
    Default: ""
    AllowedPattern: "^(repo:[^*?$:]+:[^*?$]+)?$"
  CreateRepository: {Type: String, Default: "true", AllowedValues: ["true", "false"]}
  # By this parameter, deploy/setup.sh also recognises its own stack.
  CreateProvider: {Type: String, Default: "true", AllowedValues: ["true", "false"]}

Conditions:
  UsesGitHub: {Fn::Not: [{Fn::Equals: [{Ref: Subject}, ""]}]}
  LacksRepository: {Fn::Equals: [{Ref: CreateRepository}, "true"]}
  LacksProvider: {Fn::And: [{Condition: UsesGitHub}, {Fn::Equals: [{Ref: CreateProvider}, "true"]}]}

Resources:
  Images:   # none expires, because a new node must be able to pull what runs
    Type: AWS::ECR::Repository
    Condition: LacksRepository
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties: {RepositoryName: "shop", ImageTagMutability: IMMUTABLE}

  Provider:   # an account has only one, and other roles may trust it
    Type: AWS::IAM::OIDCProvider
    Condition: LacksProvider
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties: {Url: "https://token.actions.githubusercontent.com", ClientIdList: [sts.amazonaws.com]}

  Role:   # equals root on the swarm, but cannot change the cluster's stack
    Type: AWS::IAM::Role
    Condition: UsesGitHub
    Properties:
      MaxSessionDuration: 7200   # for a deployment and its rollback
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: sts:AssumeRoleWithWebIdentity
            Principal:
              Federated:
                Fn::If:
                  - LacksProvider
                  - Ref: Provider
                  - Fn::Sub: arn:${AWS::Partition}:iam::${AWS::AccountId}:oidc-provider/token.actions.githubusercontent.com
            Condition:
              StringEquals:
                token.actions.githubusercontent.com:aud: sts.amazonaws.com
                token.actions.githubusercontent.com:sub: {Ref: Subject}
      ManagedPolicyArns:
        - Fn::Sub: arn:${AWS::Partition}:iam::${AWS::AccountId}:policy/apiarist-shop-deploy
      Policies:
        - PolicyName: release
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - {Effect: Allow, Action: "ecr:GetAuthorizationToken", Resource: "*"}
              - Effect: Allow
                Action:
                  - ecr:BatchCheckLayerAvailability
                  - ecr:BatchGetImage
                  - ecr:CompleteLayerUpload
                  - ecr:GetDownloadUrlForLayer
                  - ecr:InitiateLayerUpload
                  - ecr:PutImage
                  - ecr:UploadLayerPart
                Resource: {Fn::Sub: "arn:${AWS::Partition}:ecr:${AWS::Region}:${AWS::AccountId}:repository/shop"}
              - Effect: Allow
                Action: ssm:GetParameter
                Resource: {Fn::Sub: "arn:${AWS::Partition}:ssm:${AWS::Region}:${AWS::AccountId}:parameter/shop/*"}
              - Effect: Allow
                Action: cloudformation:DescribeStacks
                Resource: {Fn::Sub: "arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/Apiarist-shop/*"}
              - Effect: Allow
                Action: sqs:GetQueueUrl
                Resource: {Fn::Sub: "arn:${AWS::Partition}:sqs:${AWS::Region}:${AWS::AccountId}:shop-jobs"}

  QueueAccess:   # for the role `worker` of apiarist.yaml
    Type: AWS::IAM::RolePolicy
    Properties:
      RoleName: apiarist.shop.worker
      PolicyName: jobs
      PolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action:
              - sqs:ChangeMessageVisibility
              - sqs:DeleteMessage
              - sqs:GetQueueAttributes
              - sqs:GetQueueUrl
              - sqs:ReceiveMessage
              - sqs:SendMessage
            Resource: {Fn::Sub: "arn:${AWS::Partition}:sqs:${AWS::Region}:${AWS::AccountId}:shop-jobs"}

Outputs:
  RoleArn: {Condition: UsesGitHub, Value: {Fn::GetAtt: [Role, Arn]}}
